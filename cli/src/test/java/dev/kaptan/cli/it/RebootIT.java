package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Tests recovery from a power loss, after which only the host's disk remains. */
@Tag("nightly")
@NeedsEngine
class RebootIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir Path directory;

    @Test
    void aClusterRecoversAutomaticallyFromItsDataDirectoryAlone() throws Exception {
        var systemd = FakeSystemd.in(directory);
        try (var cluster = LaunchedCluster.up(systemd.environment(), 1)) {
            cluster.launcher("autostart", "on").orThrow();
            cluster.get(
                    "create", "deployment", "web", "--image=kaptan.dev/hello:1", "--replicas=2");
            cluster.get("expose", "deployment", "web", "--port=80");
            cluster.get("rollout", "status", "deployment/web", "--timeout=150s");
            var pods = pods(cluster);

            cluster.killHard();
            dropVolatileState(cluster);
            systemd.start().orThrow();

            TestCluster.eventually(
                    "the Service answers",
                    TIMEOUT,
                    () ->
                            cluster.kubectl(
                                    "get",
                                    "--raw",
                                    "/api/v1/namespaces/default/services/web:80/proxy/"),
                    response -> response.output().contains("Hello from web-"));
            cluster.get("rollout", "status", "deployment/web", "--timeout=150s");
            assertThat(pods(cluster)).as("the same Pods in new containers").isEqualTo(pods);
            cluster.launcher("autostart", "off").orThrow();
            assertThat(systemd.hasUnit()).isFalse();
        }
    }

    private static String pods(LaunchedCluster cluster) {
        return cluster.get("get", "pods", "-o", "jsonpath={.items[*].metadata.uid}");
    }

    /** Removes the containers, the Service rules and the runtime state of processes. */
    private static void dropVolatileState(LaunchedCluster cluster) throws IOException {
        for (var container : cluster.containers(false)) {
            LaunchedCluster.docker("rm", "-f", container);
        }
        var table = "kaptan_%08x".formatted(cluster.dataDirectory().toString().hashCode());
        for (var family : new String[] {"ip", "inet", "bridge"}) {
            ExternalCommand.of("nft", "delete", "table", family, table).run(TIMEOUT);
        }
        LaunchedCluster.delete(cluster.dataDirectory().resolve("run"));
    }
}
