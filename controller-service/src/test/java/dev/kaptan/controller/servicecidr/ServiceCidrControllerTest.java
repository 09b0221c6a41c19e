package dev.kaptan.controller.servicecidr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

class ServiceCidrControllerTest {

    private static final String RANGE =
            """
            apiVersion: networking.k8s.io/v1
            kind: ServiceCIDR
            metadata: {name: %s}
            spec: {cidrs: [%s]}
            """;

    private static final String SERVICE =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: %s}
            spec: {clusterIP: %s, ports: [{port: 80}]}
            """;

    private static ServiceCIDR range(SimulatedCluster cluster, String name) {
        return cluster.client.resources(ServiceCIDR.class).withName(name).get();
    }

    private static void awaitReady(SimulatedCluster cluster, String name, String desired) {
        cluster.eventually(
                name + " says " + desired,
                () -> range(cluster, name),
                range ->
                        range != null
                                && range.getStatus() != null
                                && range.getMetadata()
                                        .getFinalizers()
                                        .contains(ServiceCidrController.FINALIZER)
                                && range.getStatus().getConditions().stream()
                                        .anyMatch(each ->
                                                (each.getStatus() + " " + each.getReason())
                                                        .strip()
                                                        .equals(desired)));
    }

    private static void awaitDeleted(SimulatedCluster cluster, String name) {
        cluster.eventually(
                name + " is gone",
                () -> {
                    cluster.clock.advance(Duration.ofSeconds(11));
                    return range(cluster, name) == null;
                },
                gone -> gone);
    }

    @Test
    void aServiceCidrIsKeptWhileServicesUseItsIps() throws Exception {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), ServiceCidrController::new)) {
            awaitReady(cluster, "kubernetes", "True");
            cluster.apply(RANGE.formatted("more", "172.20.0.0/24"));
            awaitReady(cluster, "more", "True");
            cluster.apply(SERVICE.formatted("web", "172.20.0.5"));

            cluster.client.resources(ServiceCIDR.class).withName("more").delete();
            awaitReady(cluster, "more", "False Terminating");
            assertThatThrownBy(() -> cluster.apply(SERVICE.formatted("late", "172.20.0.6")))
                    .hasMessageContaining("not in the valid range");

            cluster.client.services().inNamespace("default").withName("web").delete();
            awaitDeleted(cluster, "more");
        }
    }

    /** As upstream's message says: remove the addresses, or create a new ServiceCIDR. */
    @Test
    void aServiceCidrIsDeletedOnceAnotherOneCoversItsIps() throws Exception {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), ServiceCidrController::new)) {
            cluster.apply(RANGE.formatted("small", "172.20.0.0/24"));
            awaitReady(cluster, "small", "True");
            cluster.apply(SERVICE.formatted("web", "172.20.0.5"));
            cluster.client.resources(ServiceCIDR.class).withName("small").delete();
            awaitReady(cluster, "small", "False Terminating");

            cluster.apply(RANGE.formatted("large", "172.20.0.0/16"));
            awaitDeleted(cluster, "small");
            assertThat(range(cluster, "large").getSpec().getCidrs()).hasSize(1);
        }
    }
}
