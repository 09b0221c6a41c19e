package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;

/** Tests the Nodes that {@code kaptan up} simulates without an agent (ADR 128). */
@Tag("nightly")
class AgentlessNodesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String READY = "--for=condition=Ready";
    private static final String WAIT = "--timeout=150s";

    private static final String POD_WITH_CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: simulated}
            spec:
              nodeSelector: {kubernetes.io/hostname: %s}
              tolerations: [{operator: Exists}]
              containers: [{name: c, image: "example.org/app:1"}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """;

    private static final String DESCRIBED =
            """
            apiVersion: v1
            kind: Node
            metadata: {name: gpu, labels: {kaptan.dev/simulated: "true"}}
            spec: {taints: [{key: gpu, effect: NoSchedule}]}
            status: {capacity: {example.com/gpu: "2"}}
            """;

    @Test
    void nodesBeyondTheAgentsRunPodsAndAreRemovedLikeOthers() {
        try (var cluster = LaunchedCluster.up(60, "--engine", "simulated")) {
            runPodOn(cluster, "node-60");
            assertThat(cluster.get("get", "nodes", "-o=jsonpath={..podCIDR}").split(" "))
                    .hasSize(60)
                    .doesNotHaveDuplicates();
            cluster.plainLauncher("snapshot", "save", "sixty").orThrow();

            assertThat(cluster.plainLauncher("restart", "--nodes=5001").errors())
                    .contains("5000", "5001");
            var rejected = cluster.plainLauncher("restart", "--nodes=2");
            assertThat(rejected.exitCode()).isEqualTo(1);
            assertThat(rejected.errors())
                    .contains("cannot remove node-3 to node-60", "PersistentVolume");

            cluster.get("delete", "pod/simulated", "pvc/data");
            TestCluster.eventually(
                    "the volume's deletion",
                    TIMEOUT,
                    () -> cluster.get("get", "pv", "-o=name").isBlank());
            cluster.plainLauncher("restart", "--nodes=55").orThrow();
            assertThat(cluster.get("get", "nodes", "-o=name")).hasLineCount(55);
            cluster.plainLauncher("restart", "--nodes=2").orThrow();
            assertThat(cluster.get("get", "nodes", "-o=name")).hasLineCount(2);

            cluster.plainLauncher("down").orThrow();
            cluster.plainLauncher("snapshot", "load", "sixty").orThrow();
            assertThat(cluster.plainLauncher("up").orThrow()).contains("60 of 60 nodes ready");
            assertThat(cluster.get("logs", "simulated")).contains("simulated");
        }
    }

    @Test
    void aDescribedNodeStaysReadyBesideARealOne() {
        var shortGrace = Map.of("KAPTAN_CONTROLLER_NODE_MONITOR_GRACE_PERIOD", "15s");
        try (var cluster = LaunchedCluster.up(shortGrace, 1)) {
            cluster.get("label", "node", "node-1", "kaptan.dev/simulated=true"); // it has an agent
            cluster.apply(DESCRIBED).orThrow();
            cluster.apply(
                            DESCRIBED.replace(
                                    "name: gpu, labels: {kaptan.dev/simulated: \"true\"}",
                                    "name: silent"))
                    .orThrow();
            runPodOn(cluster, "gpu");
            cluster.get("run", "real", "--image=busybox:1.36", "--command", "sleep", "600");
            cluster.get("wait", READY, "pod/real", WAIT);
            assertThat(cluster.get("exec", "real", "--", "echo", "runs")).contains("runs");

            cluster.get("wait", READY + "=Unknown", "node/silent", WAIT);

            assertThat(
                            cluster.get(
                                    "get",
                                    "node/gpu",
                                    "-o=jsonpath={.spec.taints[*].key}"
                                            + " {.status.allocatable.example\\.com/gpu}"))
                    .isEqualTo("gpu 2");
            cluster.get("wait", READY, "node/gpu", "--timeout=0");
        }
    }

    private static void runPodOn(LaunchedCluster cluster, String node) {
        cluster.apply(POD_WITH_CLAIM.formatted(node)).orThrow();
        cluster.get("wait", READY, "pod/simulated", WAIT);
        assertThat(cluster.get("logs", "simulated")).contains("simulated");
    }
}
