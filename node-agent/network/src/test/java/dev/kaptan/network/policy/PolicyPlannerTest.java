package dev.kaptan.network.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.TestFamily;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The incremental plan allows the same packets as the naive reference implementation. */
class PolicyPlannerTest {

    private static final List<String> HERE =
            List.of("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4", "10.0.0.130");
    private static final List<String> ELSEWHERE = List.of("10.0.1.1", "10.0.1.2");
    private static final List<String> BLOCKS =
            List.of("0.0.0.0/0", "10.0.0.0/24", "10.0.0.0/30", "10.0.0.128/25", "192.0.2.0/24");

    private static final String PROXY = "10.211.0.1";

    private final ReferenceCluster cluster = new ReferenceCluster();
    private final PolicyPlanner book = new PolicyPlanner(List.of("10.96.0.10"), PROXY);
    private final Map<String, List<NftElementClaim>> claims = new HashMap<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void matchesTheReferenceAfterEveryChange(long seed) {
        var random = new SplittableRandom(seed);
        var changes = new RandomPolicyChanges(random, HERE, ELSEWHERE, BLOCKS);
        changes.populate(cluster);
        cluster.namespaces().put("kube-system", changes.labels());
        cluster.namespaces().forEach(book::updateNamespace);
        cluster.pods().forEach((key, pod) -> book.updatePod(key, ReferenceCluster.facts(pod)));
        int dropped = 0;
        for (int step = 0; step < 60; step++) {
            change(changes);
            claims.putAll(book.drainChanges());
            claims.values().removeIf(List::isEmpty);
            var table = SimulatedTable.of(claims.values());
            assertThat(table.elements())
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(
                            SimulatedTable.of(cluster.plan(TestFamily.IPV4).values()).elements());
            for (int i = 0; i < 40; i++) {
                var packet = packet(changes);
                boolean expected = cluster.allows(packet);
                assertThat(table.allows(packet))
                        .as("seed %d, step %d: %s", seed, step, packet)
                        .isEqualTo(expected);
                dropped += expected ? 0 : 1;
                if (HERE.contains(packet.to())) {
                    var proxied = new Packet(PROXY, packet.to(), "TCP", packet.port());
                    assertThat(
                                    book.admitsProxy(
                                            packet.to(),
                                            packet.port(),
                                            cluster.namespaceAt(packet.to())))
                            .as("seed %d, step %d: %s", seed, step, proxied)
                            .isEqualTo(cluster.admitsProxy(proxied));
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
                        book.updatePod(key, null);
                    }
                });
                cluster.pods()
                        .forEach((key, pod) -> book.updatePod(key, ReferenceCluster.facts(pod)));
            }
            case 1 -> {
                var name = changes.one(List.of("a", "b", "c"));
                cluster.namespaces().put(name, changes.labels());
                book.updateNamespace(name, cluster.namespaces().get(name));
            }
            case 2, 3 -> {
                var names = List.copyOf(cluster.policies().keySet());
                for (var key : names.subList(0, Math.min(names.size(), random.nextInt(5)))) {
                    cluster.policies().remove(key);
                    book.updatePolicy(key, null);
                }
            }
            default -> {
                changes.policy(cluster);
                cluster.policies()
                        .forEach((key, each) ->
                                book.updatePolicy(
                                        key, ParsedNetworkPolicy.of(each, IpFamily.IPV4, _ -> {})));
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | {from: [{podSelector: {}}, {namespaceSelector: {matchLabels: {name: kube-system}}}]}
                    true  | {from: [{namespaceSelector: {}, podSelector: {matchLabels: {app.kubernetes.io/name: kaptan-ingress}}}]}
                    true  | {from: [{ipBlock: {cidr: 10.211.0.0/16}}], ports: [{port: 8080}]}
                    false | {from: [{podSelector: {}}]}
                    false | {from: [{namespaceSelector: {matchLabels: {name: ingress-nginx}}}]}
                    false | {from: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}
                    false | {from: [{namespaceSelector: {}}], ports: [{port: 80}]}
                    """)
    void aPolicySeesTheProxyAsAPodOfKubeSystem(boolean admitted, String rule) {
        admit(rule);
        assertThat(book.admitsProxy("10.0.1.1", 8080, "a")).isEqualTo(admitted);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | {}
                    true  | {from: [{namespaceSelector: {}}]}
                    true  | {from: [{namespaceSelector: {matchLabels: {name: kube-system}}}, {namespaceSelector: {matchLabels: {name: b}}}]}
                    true  | {from: [{ipBlock: {cidr: 10.0.0.0/8}}]}
                    false | {from: [{namespaceSelector: {matchLabels: {name: kube-system}}}]}
                    false | {from: [{namespaceSelector: {matchLabels: {name: b}}}]}
                    false | {from: [{ipBlock: {cidr: 10.211.0.1/32}}, {podSelector: {}}]}
                    false | {from: [{namespaceSelector: {}, podSelector: {matchLabels: {app.kubernetes.io/name: kaptan-ingress}}}]}
                    false | {from: [{namespaceSelector: {matchLabels: {name: kube-system}}}]}, {from: [{namespaceSelector: {}}], ports: [{port: 80}]}
                    """)
    void anotherNamespaceGetsThroughTheProxyOnlyIfItIsAdmittedToo(boolean admitted, String rules) {
        admit(rules);
        book.updateNamespace("b", Map.of("name", "b"));
        assertThat(book.admitsProxy("10.0.1.1", 8080, "b")).isEqualTo(admitted);
    }

    private void admit(String rule) {
        var policy =
                Serialization.unmarshal(
                        "metadata: {namespace: a, name: p}\nspec: {podSelector: {}, ingress: [%s]}"
                                .formatted(rule),
                        NetworkPolicy.class);
        book.updateNamespace("kube-system", Map.of("name", "kube-system"));
        book.updatePod(
                new ObjectKey("a", "p"),
                new PolicyPod("a", Map.of(), "10.0.1.1", false, List.of()));
        book.updatePolicy(
                ObjectKey.of(policy), ParsedNetworkPolicy.of(policy, IpFamily.IPV4, _ -> {}));
    }

    @Test
    void aPolicyWithoutASpecIsolatesItsNamespace() {
        var key = new ObjectKey("a", "shut");
        var policy =
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace(key.namespace())
                        .withName(key.name())
                        .endMetadata()
                        .build();
        book.updateNamespace("a", Map.of());
        book.updatePod(
                new ObjectKey("a", "p"), new PolicyPod("a", Map.of(), "10.0.0.1", true, List.of()));
        book.updatePolicy(key, ParsedNetworkPolicy.of(policy, IpFamily.IPV4, _ -> {}));
        claims.putAll(book.drainChanges());
        assertThat(
                        SimulatedTable.of(claims.values())
                                .allows(new Packet("10.0.0.2", "10.0.0.1", "TCP", 80)))
                .isFalse();
    }

    /**
     * The API server accepts such CIDRs, and nftables rejects a whole table that has an empty set.
     */
    @Test
    void ignoresLeadingZerosInCidrs() {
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
                ParsedNetworkPolicy.of(policy, IpFamily.IPV4, _ -> {})
                        .allowed()
                        .getOrDefault(TrafficDirection.INGRESS, List.of())
                        .getFirst();
        assertThat(allowance.matches(TrafficDirection.INGRESS))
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
    void theTableIsEmptyWithoutPolicies() {
        var changes = new RandomPolicyChanges(new SplittableRandom(1), HERE, ELSEWHERE, BLOCKS);
        changes.populate(cluster);
        changes.policy(cluster);
        assertThat(SimulatedTable.of(cluster.plan(TestFamily.IPV4).values()).elements())
                .isNotEmpty();
        var key = cluster.policies().keySet().iterator().next();
        cluster.pods().forEach((name, pod) -> book.updatePod(name, ReferenceCluster.facts(pod)));
        book.updatePolicy(
                key, ParsedNetworkPolicy.of(cluster.policies().get(key), IpFamily.IPV4, _ -> {}));
        claims.putAll(book.drainChanges());
        book.updatePolicy(new ObjectKey(key.namespace(), key.name()), null);
        claims.putAll(book.drainChanges());
        assertThat(claims.values()).allMatch(List::isEmpty);
    }
}
