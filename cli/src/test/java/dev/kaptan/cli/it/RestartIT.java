package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Tests that a cluster restarts unchanged, whether a user or its supervisor starts it. */
@Tag("nightly")
class RestartIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final String DAEMON_SET =
            """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: agent}
            spec:
              selector: {matchLabels: {app: agent}}
              template:
                metadata: {labels: {app: agent}}
                spec: {containers: [{name: agent, image: "nginx:1.27"}]}
            """;

    @Test
    void optionsSurviveRestartsAndANodeIsRemovedOnlyOnRequest() {
        try (var cluster = LaunchedCluster.up(2, "--engine", "simulated", "--memory", "700Mi")) {
            cluster.get("create", "deployment", "web", "--image=nginx:1.27", "--replicas=4");
            cluster.get(
                    "run",
                    "bare",
                    "--image=nginx:1.27",
                    "--overrides={\"spec\":{\"nodeName\":\"node-2\"}}");
            cluster.apply(DAEMON_SET).orThrow();
            cluster.get("rollout", "status", "daemonset/agent", "--timeout=150s");
            cluster.get("rollout", "status", "deployment/web", "--timeout=150s");
            assertThat(nodesOfWeb(cluster)).contains("node-2");

            restartsAfterACrash(cluster);
            keepsANodeWithABarePod(cluster);
            aRejectedOptionLeavesTheClusterRunning(cluster);
            cluster.get("delete", "pod", "bare", "--grace-period=1");
            removesANode(cluster);
        }
    }

    @Test
    void underSystemdARejectedOptionLeavesTheClusterRunningToo(@TempDir Path directory)
            throws IOException {
        var systemd = FakeSystemd.in(directory).restartForReal();
        try (var cluster = LaunchedCluster.up(systemd.environment(), 1, "--engine", "simulated")) {
            cluster.plainLauncher("autostart", "on").orThrow();

            var rejected = cluster.plainLauncher("restart", "--disable", "shceduler");

            assertThat(rejected.exitCode()).isEqualTo(1);
            assertThat(rejected.errors()).contains("there is no component 'shceduler'");
            assertThat(cluster.dataDirectory().resolve("config.yaml"))
                    .content()
                    .doesNotContain("shceduler");
            assertThat(cluster.get("get", "--raw", "/readyz")).isEqualTo("ok");
        }
    }

    private static void restartsAfterACrash(LaunchedCluster cluster) {
        cluster.crash();

        var status =
                TestCluster.eventually(
                        "the restart",
                        TIMEOUT,
                        () -> cluster.plainLauncher("status"),
                        result -> result.exitCode() == 0);

        assertThat(status.output())
                .contains(
                        "restarts 1, the last at",
                        "killed by signal 9",
                        "node-2",
                        cluster.server().toString());
    }

    private static void keepsANodeWithABarePod(LaunchedCluster cluster) {
        cluster.plainLauncher("down").orThrow();

        var rejected = cluster.plainLauncher("up", "--nodes", "1");

        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.output()).contains(cluster.server().toString(), "2 of 2 nodes ready");
        assertThat(rejected.errors()).contains("cannot remove node-2", "Pod default/bare");
        assertThat(cluster.dataDirectory().resolve("config.yaml"))
                .content()
                .contains("\nnodes: 2\n", "\nmemory: 700Mi\n");
        assertThat(cluster.plainLauncher("status").orThrow()).doesNotContain("restarts");
    }

    private static void aRejectedOptionLeavesTheClusterRunning(LaunchedCluster cluster) {
        var rejected = cluster.plainLauncher("restart", "--service-cidr", "192.168.77.0/24");

        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.errors()).contains("service-cidr");
        assertThat(rejected.output()).contains("previous options", "2 of 2 nodes ready");
    }

    private static void removesANode(LaunchedCluster cluster) {
        assertThat(cluster.plainLauncher("restart", "--nodes", "1").orThrow())
                .contains("1 of 1 nodes ready", "drained and removed: node-2");

        cluster.get("rollout", "status", "deployment/web", "--timeout=150s");
        assertThat(nodesOfWeb(cluster)).hasSize(4).containsOnly("node-1");
        assertThat(
                        cluster.get(
                                "get",
                                "pods",
                                "--field-selector=spec.nodeName=node-2",
                                "-o",
                                "name"))
                .isEmpty();
        assertThat(cluster.get("get", "nodes", "-o", "name")).isEqualTo("node/node-1");
        assertThat(cluster.dataDirectory().resolve("kubelet-node-2.conf")).doesNotExist();
        assertThat(cluster.plainLauncher("reset").orThrow()).contains("Removed everything in");
        assertThat(cluster.dataDirectory()).doesNotExist();
    }

    private static String[] nodesOfWeb(LaunchedCluster cluster) {
        return cluster.get(
                        "get", "pods", "-l", "app=web", "-o", "jsonpath={.items[*].spec.nodeName}")
                .split(" ");
    }
}
