package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testcontainers.KaptanContainer;
import dev.kaptan.testing.SimulatedDesktop;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.utility.MountableFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

@ExtendWith(DesktopExtension.class)
class KaptanContainerIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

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
    void anInvalidOptionFailsTheStartWithItsReason() {
        try (var cluster = new KaptanContainer().withKubernetesVersion("1.2")) {
            assertThatThrownBy(cluster::start)
                    .isInstanceOf(ContainerLaunchException.class)
                    .hasStackTraceContaining("1.34");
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
            assertThatThrownBy(cluster::start)
                    .hasStackTraceContaining("start it with --privileged");
        }
    }
}
