package dev.kaptan.controller.bootstrap;

import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

class BootstrapTokenControllerTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private static void token(SimulatedCluster cluster, String id, Map<String, String> more) {
        cluster.client
                .resource(
                        new SecretBuilder()
                                .withNewMetadata()
                                .withName("bootstrap-token-" + id)
                                .withNamespace("kube-system")
                                .endMetadata()
                                .withType(BootstrapToken.SECRET_TYPE)
                                .addToStringData("token-id", id)
                                .addToStringData("token-secret", "0123456789abcdef")
                                .addToStringData(more)
                                .build())
                .create();
    }

    private static Set<String> info(SimulatedCluster cluster) {
        return cluster.client
                .configMaps()
                .inNamespace("kube-public")
                .withName("cluster-info")
                .get()
                .getData()
                .keySet();
    }

    @Test
    void clusterInfoIsSignedByTheValidTokens() throws Exception {
        try (var cluster = new SimulatedCluster(NOW, BootstrapTokenController::new)) {
            cluster.client
                    .resource(
                            new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withName("cluster-info")
                                    .withNamespace("kube-public")
                                    .endMetadata()
                                    .addToData("kubeconfig", "text")
                                    .build())
                    .create();
            token(cluster, "aaaaaa", Map.of("usage-bootstrap-signing", "true"));
            token(
                    cluster,
                    "bbbbbb",
                    Map.of(
                            "usage-bootstrap-signing",
                            "true",
                            "expiration",
                            "2026-01-01T13:00:00Z"));
            token(cluster, "cccccc", Map.of("usage-bootstrap-authentication", "true"));
            cluster.eventually(
                    "both sign",
                    () -> info(cluster),
                    Set.of("kubeconfig", "jws-kubeconfig-aaaaaa", "jws-kubeconfig-bbbbbb")::equals);
            cluster.clock.advance(Duration.ofHours(2));
            cluster.eventually(
                    "the expired one has gone with its signature",
                    () -> info(cluster),
                    Set.of("kubeconfig", "jws-kubeconfig-aaaaaa")::equals);
            var secrets = cluster.client.secrets().inNamespace("kube-system");
            cluster.eventually(
                    "another loop has deleted its Secret",
                    () -> SimulatedCluster.names(secrets.list().getItems()),
                    List.of("bootstrap-token-aaaaaa", "bootstrap-token-cccccc")::equals);
        }
    }
}
