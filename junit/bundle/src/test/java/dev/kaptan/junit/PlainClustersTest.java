package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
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
            cluster.client(KubernetesClient.class).resource(config("number-" + number)).create();
            assertThat(cluster.client(KubernetesClient.class).configMaps().list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .containsExactly("number-" + number);
        }
    }

    @Test
    void enforcesRbacForAServiceAccount() {
        try (var cluster = Kaptan.start()) {
            cluster.createNamespace("a");
            var client =
                    cluster.connect("a")
                            .inNamespace("a")
                            .asServiceAccount("default")
                            .client(KubernetesClient.class);
            assertThatThrownBy(() -> client.pods().list())
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining(
                            "User \"system:serviceaccount:a:default\" cannot list resource"
                                    + " \"pods\"");
        }
        try (var cluster = Kaptan.start(KaptanOptions.DEFAULT.withNodes(0).withRbac(false))) {
            cluster.createNamespace("a");
            assertThat(
                            cluster.connect("a")
                                    .inNamespace("a")
                                    .asServiceAccount("default")
                                    .client(KubernetesClient.class)
                                    .pods()
                                    .list()
                                    .getItems())
                    .isEmpty();
        }
    }

    @Test
    void releasesAClientThatTheTestClosed() throws InterruptedException {
        try (var cluster = Kaptan.start(KaptanOptions.DEFAULT.withNodes(0))) {
            var closed = closedClient(cluster);
            cluster.client(KubernetesClient.class);
            Polling.await("collection of the client")
                    .until(() -> {
                        System.gc();
                        return closed.get() == null;
                    });
        }
    }

    private static WeakReference<KubernetesClient> closedClient(Kaptan cluster) {
        try (var client = cluster.client(KubernetesClient.class)) {
            client.configMaps().list();
            return new WeakReference<>(client);
        }
    }

    private static ConfigMap config(String name) {
        return new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
    }

    /** This test has the plugin API. The example projects lack it, and share no fabric8. */
    @Test
    void theClusterSharesOnlyTheBridgeAndTheTypesOfPlugins() throws ClassNotFoundException {
        try (var cluster = Kaptan.start()) {
            var loader = cluster.clock().getClass().getClassLoader();
            assertThat(loader.loadClass(KubernetesClient.class.getName()))
                    .isSameAs(KubernetesClient.class);
            assertThat(loader.loadClass(org.slf4j.Logger.class.getName()))
                    .isNotSameAs(org.slf4j.Logger.class);
            for (var name :
                    List.of(
                            Test.class.getName(),
                            Kaptan.class.getName(),
                            "org.springframework.core.SpringVersion",
                            "io.grpc.Server")) {
                assertThatThrownBy(() -> loader.loadClass(name))
                        .isInstanceOf(ClassNotFoundException.class);
            }
        }
    }

    @Test
    void anUnknownComponentIsRejectedWithTheValidNames() {
        assertThatThrownBy(() -> Kaptan.start(KaptanOptions.DEFAULT.disable("deployment")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(
                        "there is no component 'deployment'", "kubelet", "deployment-controller");
    }

    @ParameterizedTest
    @CsvSource({
        "deployment-controller,0,0,0",
        "replicaset-controller,0,0,0",
        "scheduler,3,0,0",
        "kubelet,3,3,0",
        "job-controller,3,3,3"
    })
    void aDeploymentStopsAtTheComponentThatIsOff(String off, int created, int bound, int running) {
        try (var cluster = Kaptan.start(KaptanOptions.DEFAULT.disable(off))) {
            cluster.apply("web.yaml", "default");
            cluster.awaitIdle();
            var pods = cluster.client(KubernetesClient.class).pods().list().getItems();
            assertThat(pods).hasSize(created);
            assertThat(pods).filteredOn(pod -> pod.getSpec().getNodeName() != null).hasSize(bound);
            assertThat(pods)
                    .filteredOn(pod -> pod.getStatus().getPhase().equals("Running"))
                    .hasSize(running);
        }
    }

    @Test
    void nothingIsWrittenAfterTheClusterIsIdle() {
        try (var cluster = Kaptan.start()) {
            var web = cluster.client(KubernetesClient.class).apps().deployments().withName("web");
            cluster.apply("web.yaml", "default");
            for (int replicas : new int[] {3, 0, 7, 1, 12, 2}) {
                web.patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"replicas\":%d}}".formatted(replicas));
                cluster.awaitIdle();
                var timeline = cluster.timeline();
                var status = web.get().getStatus();
                assertThat(Objects.requireNonNullElse(status.getAvailableReplicas(), 0))
                        .isEqualTo(replicas);
                assertThat(cluster.timeline()).isEqualTo(timeline);
            }
        }
    }
}
