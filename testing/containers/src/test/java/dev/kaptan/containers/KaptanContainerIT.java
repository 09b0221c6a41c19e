package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testcontainers.KaptanContainer;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.OlderJavaHomes;
import dev.kaptan.testing.SimulatedDesktop;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.utility.MountableFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

@ExtendWith(DesktopExtension.class)
@Tag("nightly")
class KaptanContainerIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String SHOP_PROGRAM =
            """
            import dev.kaptan.testcontainers.KaptanContainer;
            import java.net.URI;
            import java.util.concurrent.TimeUnit;
            import org.rnorth.ducttape.unreliables.Unreliables;
            import org.testcontainers.utility.MountableFile;

            class Shop {
                public static void main(String[] args) {
                    var manifests = MountableFile.forClasspathResource("shop.yaml");
                    try (var cluster = new KaptanContainer().withManifests(manifests)) {
                        cluster.start();
                        int port = cluster.getServicePort("default", "shop", 80);
                        var url = URI.create("http://" + cluster.getHost() + ":" + port);
                        var page = Unreliables.retryUntilSuccess(2, TimeUnit.MINUTES, () -> {
                            Thread.sleep(200);
                            return new String(url.toURL().openStream().readAllBytes());
                        });
                        System.out.println("Java " + Runtime.version().feature() + ": " + page);
                    }
                }
            }
            """;

    @Test
    void aLocalImageServesThroughAServiceAndAnIngressAndKeepsItsClaim(SimulatedDesktop desktop)
            throws Exception {
        TestWebServer.buildImage(desktop, "shop:1", "open");
        var before = leftovers(desktop);
        try (var cluster =
                new KaptanContainer()
                        .withManifests(MountableFile.forClasspathResource("shop.yaml"))) {
            cluster.start();
            try (var client =
                    new KubernetesClientBuilder()
                            .withConfig(Config.fromKubeconfig(cluster.getKubeconfig()))
                            .build()) {
                client.apps()
                        .deployments()
                        .inNamespace("default")
                        .withName("shop")
                        .waitUntilReady(2, TimeUnit.MINUTES);
                int port = cluster.getServicePort("default", "shop", 80);
                var url = "http://" + cluster.getHost() + ":" + port;
                TestWebServer.awaitPage(url, "open");
                TestWebServer.awaitPage(
                        "http://" + cluster.getHost() + ":" + cluster.getIngressPort(80), "open");
                assertThat(cluster.getServicePort("default", "shop", 80)).isEqualTo(port);
                assertThatThrownBy(() -> cluster.getServicePort("default", "shop", 81))
                        .hasMessageContaining("has no TCP port 81");
                assertThatThrownBy(() -> cluster.getServicePort("default", "none", 80))
                        .hasMessageContaining("does not exist");

                writeOrder(client);
                assertThat(
                                cluster.execInContainer("sh", "-c", "kaptan down && kaptan up")
                                        .getExitCode())
                        .isZero();
                TestWebServer.buildImage(desktop, "shop:1", "renovated");
                client.pods().inNamespace("default").delete();
                TestWebServer.awaitPage(url, "renovated");
                TestWebServer.awaitPage(url + "/data/order", "paid");
            }
        }
        assertThat(leftovers(desktop)).isEqualTo(before);
    }

    @Test
    void aFileOfKindDescribesTheNodes(SimulatedDesktop desktop, @TempDir Path project)
            throws IOException {
        var file =
                Files.writeString(
                        project.resolve("kind.yaml"),
                        """
                        kind: Cluster
                        apiVersion: kind.x-k8s.io/v1alpha4
                        name: shop
                        networking: {apiServerPort: 7443}
                        nodes:
                        - role: control-plane
                          extraPortMappings: [{containerPort: 80, hostPort: 8080}]
                        - role: worker
                          labels: {tier: web}
                        """);
        try (var cluster = new KaptanContainer().withConfig(MountableFile.forHostPath(file))) {
            cluster.start();
            try (var client =
                    new KubernetesClientBuilder()
                            .withConfig(Config.fromKubeconfig(cluster.getKubeconfig()))
                            .build()) {
                assertThat(client.nodes().list().getItems())
                        .extracting(node -> node.getMetadata().getName())
                        .containsExactly("shop-control-plane", "shop-worker");
                assertThat(client.nodes().withLabel("tier", "web").list().getItems()).hasSize(1);
            }
        }
    }

    private static void writeOrder(KubernetesClient client) throws Exception {
        var pods = client.pods().inNamespace("default");
        var pod = pods.resource(pods.list().getItems().getFirst());
        try (var exec = pod.redirectingError().exec("sh", "-c", "echo paid >/data/order")) {
            assertThat(exec.exitCode().get(1, TimeUnit.MINUTES)).isZero();
        }
    }

    private static String leftovers(SimulatedDesktop desktop) {
        return desktop.docker("ps", "-aq").run(TIMEOUT).orThrow()
                + desktop.docker("volume", "ls", "-q").run(TIMEOUT).orThrow();
    }

    @Test
    void aProgramOnJava17ReachesAService(SimulatedDesktop desktop, @TempDir Path project)
            throws IOException {
        var java = OlderJavaHomes.of("17").resolve("bin/java");
        assumeThat(java).as("Java 17 is installed").isExecutable();
        TestWebServer.buildImage(desktop, "shop:1", "open");
        var program = Files.writeString(project.resolve("Shop.java"), SHOP_PROGRAM);

        var output =
                ExternalCommand.of(
                                java.toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                program.toString())
                        .run(Duration.ofMinutes(6))
                        .orThrow();

        assertThat(output).contains("Java 17: open");
    }

    @Test
    void anInvalidOptionFailsTheStartWithItsReason() {
        try (var cluster = new KaptanContainer().withKubernetesVersion("1.2")) {
            assertThatThrownBy(cluster::start)
                    .isInstanceOf(ContainerLaunchException.class)
                    .hasMessageContaining("1.34");
        }
    }

    @Test
    void aRejectedManifestFailsTheStartWithItsFile(@TempDir Path directory) throws IOException {
        Files.writeString(
                directory.resolve("bad.yaml"),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: Bad_Name}}");

        try (var cluster =
                new KaptanContainer().withManifests(MountableFile.forHostPath(directory))) {
            assertThatThrownBy(cluster::start)
                    .hasStackTraceContaining("bad.yaml")
                    .hasStackTraceContaining("Bad_Name");
        }
    }

    @Test
    void aContainerWithoutPrivilegesSaysSo() {
        try (var cluster = new KaptanContainer().withPrivilegedMode(false)) {
            assertThatThrownBy(cluster::start).hasMessageContaining("start it with --privileged");
        }
    }

    @Test
    void aContainerThatExitsBeforeItsPortsAreMappedReportsItsOutput() {
        var cluster =
                new KaptanContainer() {
                    /** Testcontainers calls this between the start and its first inspection. */
                    @Override
                    public void followOutput(Consumer<OutputFrame> consumer) {
                        getDockerClient()
                                .waitContainerCmd(getContainerId())
                                .start()
                                .awaitStatusCode(1, TimeUnit.MINUTES);
                    }
                };
        try (cluster) {
            cluster.withPrivilegedMode(false).withLogConsumer(frame -> {});

            assertThatThrownBy(cluster::start).hasMessageContaining("start it with --privileged");
        }
    }
}
