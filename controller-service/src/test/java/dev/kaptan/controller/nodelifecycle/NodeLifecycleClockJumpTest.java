package dev.kaptan.controller.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Taint;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.Instant;

/** Tests the node lifecycle controller when its host's clock is changed. */
class NodeLifecycleClockJumpTest {
    private static final Duration GRACE = Duration.ofSeconds(40);

    @ParameterizedTest
    @ValueSource(strings = {"PT1H", "-PT1H"})
    void aNodeIsUnreachableOnlyWhenItsHeartbeatsStop(String ahead) throws Exception {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        context ->
                                new NodeLifecycleController(
                                        GRACE,
                                        EvictionRates.DEFAULT,
                                        new NodeHeartbeatTracker(GRACE),
                                        name -> false,
                                        context))) {
            cluster.apply("apiVersion: v1\nkind: Node\nmetadata: {name: n}");
            report(cluster, "False");
            cluster.eventually(
                    "a Node that is ready", () -> node(cluster), node -> !isTainted(node, ""));

            cluster.setClockAhead(Duration.parse(ahead));
            report(cluster, "True"); // triggers a sync of the Node
            var looked =
                    cluster.eventually(
                            "a look", () -> node(cluster), node -> isTainted(node, "memory"));
            assertThat(isTainted(looked, "unreachable")).isFalse();

            cluster.clock.advance(GRACE.plusSeconds(1));
            cluster.eventually(
                    "a Node that is lost",
                    () -> node(cluster),
                    node -> isTainted(node, "unreachable"));
        }
    }

    private static Node node(SimulatedCluster cluster) {
        return cluster.client.nodes().withName("n").get();
    }

    private static boolean isTainted(Node node, String what) {
        return node.getSpec().getTaints().stream()
                .map(Taint::getKey)
                .anyMatch(key -> key.startsWith("node.kubernetes.io/" + what));
    }

    /** Reports a status with the same heartbeat time on each call. */
    private static void report(SimulatedCluster cluster, String memoryPressure) {
        cluster.client
                .nodes()
                .withName("n")
                .unlock() // the controller writes taints concurrently
                .editStatus(node ->
                        new NodeBuilder(node)
                                .withNewStatus()
                                .addNewCondition()
                                .withType("Ready")
                                .withStatus("True")
                                .withLastHeartbeatTime("2026-01-01T00:00:00Z")
                                .endCondition()
                                .addNewCondition()
                                .withType("MemoryPressure")
                                .withStatus(memoryPressure)
                                .withLastHeartbeatTime("2026-01-01T00:00:00Z")
                                .endCondition()
                                .endStatus()
                                .build());
    }
}
