package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Clusters started directly, without the JUnit extension. */
class PlainClustersTest {

    @Test
    void parallelClustersShareNothing() {
        var rounds =
                IntStream.range(0, 4)
                        .mapToObj(number -> CompletableFuture.runAsync(() -> round(number)))
                        .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(rounds).join();
    }

    private static void round(int number) {
        try (var cluster = Kaptan.start()) {
            cluster.advance(Duration.ofHours(number));
            cluster.client().resource(config("number-" + number)).create();
            assertThat(cluster.client().configMaps().list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .containsExactly("number-" + number);
        }
    }

    @Test
    void enforcesRbacForAServiceAccount() {
        try (var cluster = Kaptan.start()) {
            cluster.createNamespace("a");
            var client = cluster.clientOf("a", "default");
            assertThatThrownBy(() -> client.pods().list())
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining(
                            "User \"system:serviceaccount:a:default\" cannot list resource"
                                    + " \"pods\"");
        }
        try (var cluster = Kaptan.start(new KaptanOptions(0, false))) {
            cluster.createNamespace("a");
            assertThat(cluster.clientOf("a", "default").pods().list().getItems()).isEmpty();
        }
    }

    @Test
    void failNextFailsARequest() {
        try (var cluster = Kaptan.start(new KaptanOptions(0, true))) {
            cluster.failNext("POST", 409);
            var mine = cluster.client().resource(config("mine"));
            assertThatThrownBy(mine::create)
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            failure -> {
                                assertThat(failure.getCode()).isEqualTo(409);
                                assertThat(failure.getStatus().getReason()).isEqualTo("Conflict");
                            });
            assertThat(mine.create().getMetadata().getName()).isEqualTo("mine");
        }
    }

    @Test
    void releasesAClientThatTheTestClosed() throws InterruptedException {
        try (var cluster = Kaptan.start(new KaptanOptions(0, true))) {
            var closed = closedClient(cluster);
            cluster.client("default");
            Polling.await("collection of the client")
                    .until(() -> {
                        System.gc();
                        return closed.get() == null;
                    });
        }
    }

    private static WeakReference<KubernetesClient> closedClient(Kaptan cluster) {
        try (var client = cluster.client("default")) {
            client.configMaps().list();
            return new WeakReference<>(client);
        }
    }

    private static ConfigMap config(String name) {
        return new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
    }

    @Test
    void usersHaveNeitherSpringNorAWebServerOnTheirClassPath() {
        for (var name :
                new String[] {
                    "org.springframework.core.SpringVersion",
                    "org.eclipse.jetty.server.Server",
                    "io.grpc.Server"
                }) {
            assertThatThrownBy(() -> Class.forName(name))
                    .isInstanceOf(ClassNotFoundException.class);
        }
    }
}
