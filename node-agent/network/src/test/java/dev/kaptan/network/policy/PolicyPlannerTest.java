package dev.kaptan.network.policy;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.proxy.RuleClaim;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** What is planned change by change lets the same packets through as the plainest evaluation. */
class PolicyPlannerTest {

    private static final List<String> HERE =
            List.of("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4", "10.0.0.130");
    private static final List<String> ELSEWHERE = List.of("10.0.1.1", "10.0.1.2");
    private static final List<String> BLOCKS =
            List.of("0.0.0.0/0", "10.0.0.0/24", "10.0.0.0/30", "10.0.0.128/25", "192.0.2.0/24");

    private final ReferenceCluster cluster = new ReferenceCluster();
    private final PolicyPlanner book = new PolicyPlanner(List.of("10.96.0.10"));
    private final Map<String, List<RuleClaim>> claims = new HashMap<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void everyChangeLeadsToTheVerdictsOfAPlainEvaluation(long seed) {
        var random = new SplittableRandom(seed);
        var changes = new RandomPolicyChanges(random, HERE, ELSEWHERE, BLOCKS);
        changes.populate(cluster);
        cluster.namespaces().forEach(book::namespace);
        cluster.pods().forEach((key, pod) -> book.pod(key, ReferenceCluster.facts(pod)));
        int dropped = 0;
        for (int step = 0; step < 60; step++) {
            change(changes);
            claims.putAll(book.changes());
            claims.values().removeIf(List::isEmpty);
            var table = SimulatedTable.of(claims.values());
            assertThat(table.elements())
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(SimulatedTable.of(cluster.plan().values()).elements());
            for (int i = 0; i < 40; i++) {
                var packet = packet(changes);
                boolean expected = cluster.lets(packet);
                assertThat(table.lets(packet))
                        .as("seed %d, step %d: %s", seed, step, packet)
                        .isEqualTo(expected);
                dropped += expected ? 0 : 1;
                if (!ELSEWHERE.contains(packet.to())
                        && !ELSEWHERE.contains(packet.from())
                        && packet.protocol().equals("TCP")) {
                    assertThat(book.lets(packet.from(), packet.to(), packet.port()))
                            .as("seed %d, step %d: %s for a proxy", seed, step, packet)
                            .isEqualTo(expected);
                }
            }
        }
        assertThat(dropped).isBetween(40, 2_300);
    }

    private void change(RandomPolicyChanges changes) {
        var random = changes.random();
        switch (random.nextInt(6)) {
            case 0 -> {
                var address = changes.one(HERE);
                var before = Map.copyOf(cluster.pods());
                changes.pod(cluster, address);
                before.forEach((key, pod) -> {
                    if (!cluster.pods().containsKey(key)) {
                        book.pod(key, null);
                    }
                });
                cluster.pods().forEach((key, pod) -> book.pod(key, ReferenceCluster.facts(pod)));
            }
            case 1 -> {
                var name = changes.one(List.of("a", "b", "c"));
                cluster.namespaces().put(name, changes.labels());
                book.namespace(name, cluster.namespaces().get(name));
            }
            case 2, 3 -> {
                var names = List.copyOf(cluster.policies().keySet());
                for (var key : names.subList(0, Math.min(names.size(), random.nextInt(5)))) {
                    cluster.policies().remove(key);
                    book.policy(key, null);
                }
            }
            default -> {
                changes.policy(cluster);
                cluster.policies()
                        .forEach((key, each) -> book.policy(key, ParsedNetworkPolicy.of(each, _ -> {})));
            }
        }
    }

    private static Packet packet(RandomPolicyChanges changes) {
        var all = new java.util.ArrayList<>(HERE);
        all.addAll(ELSEWHERE);
        all.add("192.0.2.7");
        return new Packet(
                changes.one(all),
                changes.one(all),
                changes.one(List.of("TCP", "UDP")),
                changes.one(List.of(8080, 8085, 9000)));
    }

    @Test
    void aPolicyWithoutASpecClosesItsNamespace() {
        var key = new ObjectKey("a", "shut");
        var policy =
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace(key.namespace())
                        .withName(key.name())
                        .endMetadata()
                        .build();
        book.namespace("a", Map.of());
        book.pod(new ObjectKey("a", "p"), new PolicyPod("a", Map.of(), "10.0.0.1", true, List.of()));
        book.policy(key, ParsedNetworkPolicy.of(policy, _ -> {}));
        claims.putAll(book.changes());
        assertThat(SimulatedTable.of(claims.values()).lets(new Packet("10.0.0.2", "10.0.0.1", "TCP", 80)))
                .isFalse();
    }

    /** The API server takes such ranges; nftables refuses a whole table for an empty set. */
    @Test
    void zerosBeforeNumbersOfRangesCountForNothing() {
        var policy =
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace("a")
                        .withName("padded")
                        .endMetadata()
                        .withNewSpec()
                        .addNewIngress()
                        .addNewFrom()
                        .withNewIpBlock()
                        .withCidr("000.0.0.0/0")
                        .withExcept("010.0.0.0/08")
                        .endIpBlock()
                        .endFrom()
                        .endIngress()
                        .endSpec()
                        .build();
        var allowance =
                ParsedNetworkPolicy.of(policy, _ -> {})
                        .allowed()
                        .getOrDefault(Direction.ARRIVING, List.of())
                        .getFirst();
        assertThat(allowance.matches(Direction.ARRIVING))
                .containsExactly(
                        allowance
                                .structures()
                                .map(set -> "ip saddr @" + set.name() + " ")
                                .toArray(String[]::new));
        assertThat(allowance.structures())
                .singleElement()
                .satisfies(set ->
                        assertThat(set.create("ip t"))
                                .contains("{ 0.0.0.0-9.255.255.255, 11.0.0.0-255.255.255.255 }"));
    }

    @Test
    void withoutPoliciesNothingIsInTheTable() {
        var changes = new RandomPolicyChanges(new SplittableRandom(1), HERE, ELSEWHERE, BLOCKS);
        changes.populate(cluster);
        changes.policy(cluster);
        assertThat(SimulatedTable.of(cluster.plan().values()).elements()).isNotEmpty();
        var key = cluster.policies().keySet().iterator().next();
        cluster.pods().forEach((name, pod) -> book.pod(name, ReferenceCluster.facts(pod)));
        book.policy(key, ParsedNetworkPolicy.of(cluster.policies().get(key), _ -> {}));
        claims.putAll(book.changes());
        book.policy(new ObjectKey(key.namespace(), key.name()), null);
        claims.putAll(book.changes());
        assertThat(claims.values()).allMatch(List::isEmpty);
    }
}
