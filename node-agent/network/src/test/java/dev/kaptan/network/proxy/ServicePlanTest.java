package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** After many incremental changes, the table equals a fresh plan of the current Services. */
class ServicePlanTest {

    static final ProxySettings SETTINGS =
            new ProxySettings(
                    "kaptan",
                    "10.211.0.0/16",
                    "10.96.0.0/16",
                    "10.97.0.0/16",
                    Set.of("node"),
                    null,
                    true);

    /** A table that applies transactions as the kernel does. */
    private static final class SimulatedTable {
        private final Map<String, NftElement> elements = new HashMap<>();
        private final Set<NftObject> structures = new HashSet<>();

        void apply(NftTransaction change) {
            structures.addAll(change.needed());
            change.removed()
                    .forEach(each ->
                            assertThat(elements.remove(each.set() + " " + each.key()))
                                    .isEqualTo(each));
            change.added()
                    .forEach(each ->
                            assertThat(elements.put(each.set() + " " + each.key(), each)).isNull());
            structures.removeAll(change.dropped());
            var chains = structures.stream().map(NftObject::name).collect(Collectors.toSet());
            assertThat(elements.values())
                    .filteredOn(each -> each.value().startsWith("goto "))
                    .allMatch(each -> chains.contains(each.value().substring(5)));
        }
    }

    private final ServicePortReader ports = new ServicePortReader(SETTINGS, () -> "");
    private final Map<Service, List<EndpointSlice>> services = new HashMap<>();

    private List<NftElementClaim> claims(Service service, List<EndpointSlice> slices) {
        return ServiceRulePlanner.of(
                        ports.of(service, slices, _ -> {}), AddressClaims.of(null, null))
                .stream()
                .map(claim -> claim.since(service.getMetadata().getCreationTimestamp()))
                .toList();
    }

    private static String key(Service service) {
        return service.getMetadata().getNamespace() + "/" + service.getMetadata().getName();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyChangeConvergesToAFreshPlan(long seed) {
        var random = new SplittableRandom(seed);
        var changes = new RandomServices(random);
        var book = new DesiredNftRules();
        var table = new SimulatedTable();
        for (int step = 0; step < 50; step++) {
            int number = random.nextInt(RandomServices.NAMES);
            var service = changes.service(number);
            services.keySet().removeIf(each -> key(each).equals(key(service)));
            if (random.nextInt(4) == 0) {
                book.replace(key(service), List.of());
            } else {
                var slices = changes.slices(service);
                services.put(service, slices);
                book.replace(key(service), claims(service, slices));
            }
            if (random.nextBoolean()) {
                continue; // the next change is part of the same transaction
            }
            table.apply(book.drainChanges());
            var fresh = new DesiredNftRules();
            services.forEach((each, slices) -> fresh.replace(key(each), claims(each, slices)));
            var whole = fresh.fullTransaction();
            assertThat(Set.copyOf(table.elements.values()))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(Set.copyOf(whole.added()));
            assertThat(table.structures)
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(Set.copyOf(whole.needed()));
            assertThat(book.drainChanges().isEmpty()).isTrue();
            check(table, "seed %d, step %d".formatted(seed, step));
        }
    }

    /** Checks that each address and port routes to the Service that a naive search finds. */
    private void check(SimulatedTable table, String when) {
        var owners = owners();
        var led =
                table.elements.values().stream()
                        .filter(each ->
                                each.set().equals("services") || each.set().equals("refused"))
                        .collect(Collectors.toMap(NftElement::key, each -> each));
        assertThat(led.keySet()).as(when).isEqualTo(owners.keySet());
        owners.forEach((key, owner) -> {
            var allowed =
                    services.get(owner).stream()
                            .flatMap(slice -> slice.getEndpoints().stream())
                            .map(endpoint -> endpoint.getAddresses().getFirst())
                            .filter(address -> address.startsWith("10."))
                            .toList();
            var own = owner.getSpec().getClusterIP() + key.substring(key.indexOf(" . "));
            if (!own.equals(key) && led.get(key).value().startsWith("goto ")) {
                assertThat(table.elements.get("aliases " + key).value())
                        .isEqualTo(owner.getSpec().getClusterIP());
            }
            var place = own.replaceAll(" \\. (tcp|udp)", "") + " . ";
            assertThat(table.elements.values())
                    .as("%s: %s of %s", when, key, key(owner))
                    .filteredOn(each -> each.set().contains("endpoints"))
                    .filteredOn(each -> each.set().startsWith(key.contains("udp") ? "udp" : "tcp"))
                    .filteredOn(each -> each.key().startsWith(place))
                    .allMatch(each -> allowed.contains(each.value().split(" ")[0]));
            assertThat(table.elements.values())
                    .as("%s: %s of %s for clients that come again", when, key, key(owner))
                    .filteredOn(each -> each.set().endsWith("known"))
                    .filteredOn(each -> each.key().startsWith(own + " . "))
                    .allMatch(each -> allowed.contains(each.value().split(" ")[0]));
        });
    }

    private Map<String, Service> owners() {
        var owners = new TreeMap<String, Service>();
        services.keySet().stream()
                .sorted(
                        Comparator.<Service, String>comparing(
                                        each -> each.getMetadata().getCreationTimestamp())
                                .thenComparing(ServicePlanTest::key))
                .forEach(service -> {
                    for (var port : service.getSpec().getPorts()) {
                        var rest =
                                " . " + port.getProtocol().toLowerCase() + " . " + port.getPort();
                        // A cluster IP belongs to its Service, regardless of what other Services
                        // specify.
                        owners.put(service.getSpec().getClusterIP() + rest, service);
                        if (service.getSpec().getType().equals("LoadBalancer")) {
                            owners.put(
                                    service.getStatus()
                                                    .getLoadBalancer()
                                                    .getIngress()
                                                    .getFirst()
                                                    .getIp()
                                            + rest,
                                    service);
                        }
                        service.getSpec().getExternalIPs().stream()
                                .filter(address -> address.startsWith("192."))
                                .forEach(address -> owners.putIfAbsent(address + rest, service));
                    }
                });
        return owners;
    }

    /** Precedence applies regardless of where a claim comes from. */
    @Test
    void aClusterIpOutranksAnyUserRequestedAddress() {
        var book = new DesiredNftRules();
        var wish =
                new NftElementClaim(
                        "10.96.0.10 . udp . 53",
                        List.of(NftElement.of("refused", "10.96.0.10 . udp . 53")),
                        Set.of());
        book.replace("a/a", List.of(wish.withPrecedence(NftElementClaim.Precedence.CHOSEN)));
        book.replace("b/old", List.of(wish.withPrecedence(NftElementClaim.Precedence.BALANCED)));
        assertThat(book.holder(wish.id())).isEqualTo("b/old");
        book.replace("kube-system/kube-dns", List.of(wish.since("2026-01-01T00:00:00Z")));
        assertThat(book.holder(wish.id())).isEqualTo("kube-system/kube-dns");
        assertThat(book.lostClaims())
                .containsExactly(
                        new DesiredNftRules.LostClaim("b/old", wish.id(), "kube-system/kube-dns"),
                        new DesiredNftRules.LostClaim("a/a", wish.id(), "kube-system/kube-dns"));
        book.replace(
                "default/kubernetes", List.of(new NftElementClaim("kept", List.of(), Set.of())));
        assertThat(book.holder("kept"))
                .as("it has no packets, and keeps them from others")
                .isNull();
        book.replace("kube-system/kube-dns", List.of());
        book.replace("b/old", List.of());
        assertThat(book.holder(wish.id())).isEqualTo("a/a");
        assertThat(book.lostClaims()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service.kubernetes.io/service-proxy-name",
                "service.kubernetes.io/headless"
            })
    void aServiceThatKubeProxyIgnoresGetsNoRules(String label) {
        var service =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("web")
                        .endMetadata()
                        .withNewSpec()
                        .withClusterIP("10.96.0.7")
                        .addNewPort()
                        .withProtocol("TCP")
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build();
        assertThat(ports.of(service, List.of(), _ -> {})).isNotEmpty();

        service.getMetadata().setLabels(Map.of(label, ""));

        assertThat(ports.of(service, List.of(), _ -> {})).isEmpty();
    }
}
