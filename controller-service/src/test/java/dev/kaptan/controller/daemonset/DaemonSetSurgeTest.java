package dev.kaptan.controller.daemonset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Tests rollouts with a surge of one. Node "a" has a taint that blocks new Pods; "b" has none. */
class DaemonSetSurgeTest {
    private static DaemonSetPlan plan(String... pods) {
        var tainted =
                new NodeBuilder(UpstreamDaemonSetTest.node("a"))
                        .withNewSpec()
                        .addNewTaint()
                        .withKey("reserved")
                        .withEffect("NoSchedule")
                        .endTaint()
                        .endSpec()
                        .build();
        return DaemonSetPlanner.plan(
                DaemonSetSnapshot.of(
                        UpstreamDaemonSetTest.set("0", "1"),
                        List.of(tainted, UpstreamDaemonSetTest.node("b")),
                        Stream.of(pods).map(UpstreamDaemonSetTest::pod).toList(),
                        "new",
                        NOW));
    }

    @Test
    void aTaintedNodeDoesNotBlockOtherNodes() {
        assertThat(plan("a old ready", "b old ready").createOn()).containsExactly("b");
        assertThat(plan("a old ready", "a new unready", "b old ready").createOn())
                .containsExactly("b");
    }

    @Test
    void theOldPodOnATaintedNodeIsDeletedOnceOthersAreAvailable() {
        assertThat(plan("a old ready", "b new unready").isEmpty()).isTrue();
        assertThat(SimulatedCluster.names(plan("a old ready", "b new ready").delete()))
                .containsExactly("a-old");
        assertThat(SimulatedCluster.names(plan("a old unready", "b new unready").delete()))
                .containsExactly("a-old");
    }

    @Test
    void aDeletedNodeGetsNoReplacementPod() {
        assertThat(plan("gone old unready", "b new ready").isEmpty()).isTrue();
    }
}
