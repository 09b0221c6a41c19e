package dev.kaptan.controller.statefulset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Tests rollouts of three Pods with the Parallel policy, from revision "old" to "new". */
class StatefulSetRolloutTest {
    private final StatefulSet set = StatefulSetFixtures.set(3, "Parallel");

    private void rolling(int maxUnavailable, int partition) {
        set.getSpec()
                .getUpdateStrategy()
                .setRollingUpdate(
                        new RollingUpdateStatefulSetStrategy(
                                new IntOrString(maxUnavailable), partition));
    }

    private StatefulSetPlan plan(String... pods) {
        var all = Stream.of(pods).map(StatefulSetFixtures::pod).toList();
        return StatefulSetPlanner.plan(new StatefulSetSyncState(set, all, "old", "new", NOW));
    }

    private List<String> deleted(String... pods) {
        return SimulatedCluster.names(plan(pods).delete());
    }

    @Test
    void aFixedTemplateReplacesTheBrokenPodEvenAtMaxUnavailable() {
        rolling(1, 0);
        assertThat(deleted("0 old ready", "1 old ready", "2 bad unready")).containsExactly("s-2");
        assertThat(deleted("0 bad unready", "1 bad unready", "2 old ready")).containsExactly("s-1");
        assertThat(deleted("0 bad unready", "1 new unready", "2 old ready")).isEmpty();
    }

    @Test
    void aPodCountsAsUnavailableUntilMinReadySecondsHavePassed() {
        rolling(1, 0);
        set.getSpec().setMinReadySeconds(30);
        assertThat(deleted("0 old ready", "1 old ready", "2 new ready-just-now")).isEmpty();
        assertThat(deleted("0 old ready", "1 old ready", "2 new ready")).containsExactly("s-1");
    }

    @Test
    void podsBelowThePartitionKeepTheirRevisionUntilItIsLowered() {
        rolling(3, 2);
        assertThat(deleted("0 old ready", "1 old unready", "2 old ready")).containsExactly("s-2");
        assertThat(deleted("0 old ready", "1 old ready", "2 new ready")).isEmpty();
        rolling(3, 0);
        assertThat(deleted("0 old ready", "1 old ready", "2 new ready"))
                .containsExactly("s-1", "s-0");
    }

    @Test
    void aPodOfAThirdRevisionIsNotSubtractedFromCurrentReplicas() {
        var plan = plan("0 old ready", "1 old ready", "2 bad unready");
        assertThat(plan.delete()).hasSize(1);
        assertThat(plan.status().getCurrentReplicas()).isEqualTo(2);
    }
}
