package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.junit.ClusterConnection;
import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanOptions;
import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.WebSocketProbe;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

@ExtendWith(DesktopExtension.class)
@KaptanTest(containers = true, nodes = 2)
@Tag("nightly")
class RealContainersIT {

    @Test
    void aWebSocketWaitsForAPongButNotForever(ClusterConnection connection) throws IOException {
        var frames =
                WebSocketProbe.firstFrames(
                        URI.create(connection.url() + "/api/v1/namespaces?watch=true"));

        assertThat(frames)
                .extracting(WebSocketProbe.Frame::opcode)
                .containsExactly(WebSocketProbe.PING, WebSocketProbe.TEXT);
        assertThat(frames.getLast().delay()).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    @Manifests("greeter.yaml")
    void aPodRunsItsCommandAndItsStreamsWork(
            KubernetesClient client, ClusterConnection connection, Kaptan cluster)
            throws Exception {
        var pod = client.pods().withName("greeter");
        pod.waitUntilReady(2, TimeUnit.MINUTES);
        Polling.await("the log").until(pod::getLog, "42\n"::equals);

        var output = new ByteArrayOutputStream();
        try (var exec = pod.writingOutput(output).exec("hostname")) {
            assertThat(exec.exitCode().get(1, TimeUnit.MINUTES)).isZero();
        }
        assertThat(output).hasToString("greeter\n");

        var overSpdy =
                ExternalCommand.of(
                                "kubectl",
                                "-s",
                                connection.url(),
                                "-n",
                                connection.namespace(),
                                "exec",
                                "-i",
                                "greeter",
                                "--",
                                "wc",
                                "-c")
                        .with(Map.of("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false"))
                        .withInput("x".repeat(300_000));
        assertThat(overSpdy.run(Duration.ofMinutes(1)).orThrow().strip()).isEqualTo("300000");
        assertThat(cluster.report(connection.namespace()))
                .contains("Pod greeter, Running", "Normal Started");
    }

    @Test
    void aClientThatConfiguresItselfReachesTheCluster() {
        try (var client = new KubernetesClientBuilder().build()) {
            assertThat(client.nodes().list().getItems())
                    .hasSize(2)
                    .allSatisfy(node ->
                            assertThat(node.getStatus().getNodeInfo().getContainerRuntimeVersion())
                                    .startsWith("containerd://1.7."));
        }
    }

    @Test
    void aServiceAccountHasOnlyItsPermissions(ClusterConnection connection) {
        var client = connection.asServiceAccount("default").client(KubernetesClient.class);

        assertThatThrownBy(() -> client.secrets().list())
                .hasMessageContaining(
                        "system:serviceaccount:" + connection.namespace() + ":default");
    }

    @Test
    void whatNeedsSimulatedNodesSaysSo(Kaptan cluster) {
        assertThatThrownBy(() -> cluster.advance(Duration.ofHours(1)))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("advance needs simulated nodes");
        assertThatThrownBy(() ->
                        Kaptan.start(KaptanOptions.DEFAULT.withContainers(true).withRbac(false)))
                .hasMessageContaining("enforces RBAC");
    }
}
