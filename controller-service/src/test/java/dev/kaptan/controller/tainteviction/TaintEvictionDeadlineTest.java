package dev.kaptan.controller.tainteviction;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.pods.PodFixtures;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.api.model.TolerationBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class TaintEvictionDeadlineTest {
    private final Taint unreachable =
            new TaintBuilder()
                    .withKey("node.kubernetes.io/unreachable")
                    .withEffect("NoExecute")
                    .withTimeAdded(ApiTimestamps.seconds(NOW.minusSeconds(100)))
                    .build();

    private static Pod tolerating(Long seconds) {
        return new PodBuilder(PodFixtures.running("pod", "node"))
                .editSpec()
                .withTolerations(
                        new TolerationBuilder()
                                .withKey("node.kubernetes.io/unreachable")
                                .withOperator("Exists")
                                .withEffect("NoExecute")
                                .withTolerationSeconds(seconds)
                                .build())
                .endSpec()
                .build();
    }

    @Test
    void aPodWithoutATolerationIsEvictedImmediately() {
        assertThat(
                        TaintEvictionDeadline.dueAt(
                                PodFixtures.running("pod", "node"), List.of(unreachable), NOW))
                .isEqualTo(NOW);
    }

    @Test
    void theTolerationCountsFromWhenThePodWasSeenNotFromTheTaint() {
        assertThat(TaintEvictionDeadline.dueAt(tolerating(300L), List.of(unreachable), NOW))
                .isEqualTo(NOW.plusSeconds(300));
    }

    @Test
    void aPodThatToleratesForeverStays() {
        assertThat(TaintEvictionDeadline.dueAt(tolerating(null), List.of(unreachable), NOW))
                .isNull();
    }

    @Test
    void otherEffectsEvictNoPod() {
        var noSchedule = new TaintBuilder(unreachable).withEffect("NoSchedule").build();
        assertThat(
                        TaintEvictionDeadline.dueAt(
                                PodFixtures.running("pod", "node"), List.of(noSchedule), NOW))
                .isNull();
    }

    @Test
    void anEmptyKeyWithExistsToleratesEverything() {
        var pod =
                new PodBuilder(PodFixtures.running("pod", "node"))
                        .editSpec()
                        .withTolerations(new TolerationBuilder().withOperator("Exists").build())
                        .endSpec()
                        .build();
        assertThat(TaintEvictionDeadline.dueAt(pod, List.of(unreachable), NOW)).isNull();
    }
}
