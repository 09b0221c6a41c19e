package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.network.proxy.HostFirewallPorts;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

class HostFirewallPortsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: p%1$d}
            spec: {hostNetwork: %2$s, containers: [{name: c, image: i, ports: [{containerPort: %1$d}]}]}
            """;

    private final Map<String, List<NftElementClaim>> claims = new HashMap<>();

    @Test
    void opensOnlyThePortsThatTheClustersObjectsName() throws Exception {
        try (var api = new TestApiServer();
                var informers = new SharedInformers(api.client, SkippedObjectListener.toLog())) {
            var ports =
                    new HostFirewallPorts(
                            informers,
                            new ProxySettings(
                                    "test",
                                    "198.18.0.0/16",
                                    "10.96.0.0/16",
                                    null,
                                    Set.of("n"),
                                    null,
                                    true));
            ports.start(() -> {});
            ports.openDeclaredPorts("n", informers.of(Pod.class));
            api.create(POD.formatted(9101, false));
            api.create(POD.formatted(9100, true));
            api.create(
                    """
                    apiVersion: discovery.k8s.io/v1
                    kind: EndpointSlice
                    metadata: {name: db, labels: {kubernetes.io/service-name: db}}
                    addressType: IPv4
                    ports: [{name: db, port: 5432}, {name: all}]
                    endpoints: [{addresses: [192.0.2.1]}, {addresses: [198.18.0.1]}, {addresses: [198.18.0.7]}]
                    """);
            informers.start();

            var expected =
                    List.of("tcp . 9100", "192.0.2.1 . tcp . 5432", "198.18.0.1 . tcp . 5432");
            Polling.await(TIMEOUT).until(() -> open(ports).containsAll(expected));
            assertThat(open(ports))
                    .doesNotContain("tcp . 9101", "tcp . 5432", "198.18.0.7 . tcp . 5432");

            api.client.pods().inNamespace("default").withGracePeriod(0).delete();
            api.client
                    .discovery()
                    .v1()
                    .endpointSlices()
                    .inNamespace("default")
                    .withName("db")
                    .delete();
            Polling.await(TIMEOUT).until(() -> open(ports).stream().noneMatch(expected::contains));
        }
    }

    private List<String> open(HostFirewallPorts ports) {
        claims.putAll(ports.drainChanges());
        return claims.values().stream()
                .flatMap(List::stream)
                .map(claim -> claim.elements().getFirst().key())
                .toList();
    }
}
