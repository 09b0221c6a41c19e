package dev.kaptan.controller.attachdetach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.SplittableRandom;

class AttachmentPlannerTest {
    private final AttachmentModel model = new AttachmentModel("ReadWriteOnce");

    @Test
    void attachesAVolumeToTheNodeOfItsPodAndDetachesItAfterwards() {
        model.node("a").pod("p", "a");
        assertThat(model.settle()).containsExactly("attach a", "announce a to p");
        model.use("a", true).remove("p");
        assertThat(model.settle()).as("while the node uses it").isEmpty();
        model.use("a", false);
        assertThat(model.settle()).containsExactly("detach a");
    }

    @Test
    void movesAVolumeOnlyAfterItsOldNodeReleasesIt() {
        model.node("a").node("b").pod("p", "a").settle();
        model.use("a", true).pod("q", "b");
        assertThat(model.settle())
                .containsExactly(
                        "tell q: Multi-Attach error for volume \"pv\" Volume is already used by"
                                + " pod(s) p");
        model.remove("p");
        assertThat(model.settle())
                .containsExactly(
                        "tell q: Multi-Attach error for volume \"pv\" Volume is already exclusively"
                                + " attached to one node and can't be attached to another");
        model.use("a", false);
        assertThat(model.settle()).contains("detach a", "attach b", "announce b to q");
    }

    @Test
    void attachesASharedVolumeToAllNodes() {
        var shared = new AttachmentModel("ReadWriteMany");
        shared.node("a").node("b").pod("p", "a").pod("q", "b");
        assertThat(shared.settle()).contains("attach a", "attach b");
    }

    @Test
    void forceDetachesFromANotReadyNodeAfterSixMinutes() {
        model.node("a").pod("p", "a").settle();
        model.use("a", true).remove("p").ready("a", false);
        assertThat(model.settle()).isEmpty();
        assertThat(model.plan().requeueAfter()).isEqualTo(Duration.ofMinutes(6));
        model.advanceTime(Duration.ofMinutes(5));
        assertThat(model.settle()).isEmpty();
        model.advanceTime(Duration.ofMinutes(1));
        assertThat(model.settle()).containsExactly("detach a by force");
    }

    @Test
    void detachesImmediatelyFromADeletedOrOutOfServiceNode() {
        model.node("a").node("b").pod("p", "a").settle();
        model.use("a", true).remove("p").outOfService("a");
        assertThat(model.settle()).containsExactly("detach a by force");
        model.pod("q", "b").settle();
        model.use("b", true).remove("q").deleteNode("b");
        assertThat(model.settle()).containsExactly("detach b");
    }

    @Test
    void ignoresUnmanagedNodesAndDriversWithoutAttach() {
        model.unmanaged("a").pod("p", "a");
        assertThat(model.settle()).isEmpty();
        model.node("b").pod("q", "b").attaches = false;
        assertThat(model.settle()).isEmpty();
    }

    @Test
    void handlesAManuallyCreatedNode() {
        model.bare("a").pod("p", "a");
        assertThat(model.settle()).contains("attach a");
        model.remove("p");
        assertThat(model.settle()).containsExactly("detach a");
    }

    /**
     * For any sequence of changes, the volume is never attached where two Pods could write to it.
     */
    @Seeded
    @Test
    void anExclusiveVolumeIsNeverOnTwoNodes() {
        for (long seed = 0; seed < Seeds.count(2000); seed++) {
            var random = new SplittableRandom(seed);
            var busy = new AttachmentModel("ReadWriteOnce").node("a").node("b").node("c");
            for (int i = 0; i < 12; i++) {
                busy.change(random);
                busy.settle();
                assertThat(busy.holders()).as("seed %s", seed).hasSizeLessThan(2);
            }
        }
    }
}
