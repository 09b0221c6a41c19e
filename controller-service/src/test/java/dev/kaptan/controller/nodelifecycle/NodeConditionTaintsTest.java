package dev.kaptan.controller.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class NodeConditionTaintsTest {
    private static final String NOW = "2026-01-01T00:00:00Z";

    private static Node node(String ready, Taint... taints) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName("node")
                .endMetadata()
                .withNewSpec()
                .withTaints(taints)
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
    }

    private static Taint taint(String key, String effect, String added) {
        return new TaintBuilder().withKey(key).withEffect(effect).withTimeAdded(added).build();
    }

    @Test
    void aReadyNodeLosesItsManagedTaintsAndKeepsOthers() {
        var own = taint("dedicated", "NoSchedule", null);
        var node = node("True", taint(NodeConditionTaints.NOT_READY, "NoSchedule", null), own);
        assertThat(NodeConditionTaints.of(node, NOW, true)).containsExactly(own);
    }

    @Test
    void anUnknownNodeIsTaintedUnreachableWithNoExecute() {
        assertThat(NodeConditionTaints.of(node("Unknown"), NOW, true))
                .containsExactly(
                        taint("node.kubernetes.io/unreachable", "NoSchedule", NOW),
                        taint("node.kubernetes.io/unreachable", "NoExecute", NOW));
    }

    @Test
    void aNodeWithoutASpecHasNoTaints() {
        var bare = new NodeBuilder(node("Unknown")).withSpec(null).build();
        assertThat(NodeConditionTaints.currentTaints(bare)).isEmpty();
        assertThat(NodeConditionTaints.of(bare, NOW, true)).hasSize(2);
    }

    @Test
    void anExistingTaintKeepsItsTimeAdded() {
        var earlier = taint(NodeConditionTaints.NOT_READY, "NoExecute", "2025-01-01T00:00:00Z");
        assertThat(NodeConditionTaints.of(node("False", earlier), NOW, true)).contains(earlier);
    }

    @Test
    void executingThePlanLeavesNothingToPlan() {
        for (int round = 0; round < 500; round++) {
            long seed = System.nanoTime() + round;
            var random = new SplittableRandom(seed);
            List<Taint> taints = new ArrayList<>();
            for (var key :
                    List.of(
                            NodeConditionTaints.NOT_READY,
                            NodeConditionTaints.UNREACHABLE,
                            "own",
                            "node.kubernetes.io/disk-pressure")) {
                if (random.nextBoolean()) {
                    taints.add(taint(key, random.nextBoolean() ? "NoSchedule" : "NoExecute", null));
                }
            }
            var ready = List.of("True", "False", "Unknown").get(random.nextInt(3));
            var node = node(ready, taints.toArray(Taint[]::new));
            var planned = NodeConditionTaints.of(node, NOW, true);
            node.getSpec().setTaints(planned);
            assertThat(NodeConditionTaints.of(node, "later", true))
                    .as("seed %d", seed)
                    .isEqualTo(planned);
        }
    }

    @Test
    void aNodeThatNeverReportedIsMarkedNeverUpdated() {
        var silent =
                new NodeBuilder(node("True")).editStatus().withConditions().endStatus().build();
        var unknown = UnknownNodeConditions.unknown(silent, NOW);
        assertThat(unknown.getStatus().getConditions())
                .hasSize(4)
                .allMatch(each -> each.getReason().equals("NodeStatusNeverUpdated"));
    }

    @Test
    void aNodeThatStoppedReportingIsMarkedUnknownOnce() {
        var unknown = UnknownNodeConditions.unknown(node("True"), NOW);
        var ready = NodeConditionTaints.condition(unknown, "Ready");
        assertThat(ready.getStatus()).isEqualTo("Unknown");
        assertThat(ready.getReason()).isEqualTo("NodeStatusUnknown");
        assertThat(ready.getMessage()).isEqualTo("Kubelet stopped posting node status.");
        assertThat(UnknownNodeConditions.unknown(unknown, "later")).isNull();
    }
}
