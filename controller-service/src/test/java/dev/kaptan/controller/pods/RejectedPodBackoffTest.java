package dev.kaptan.controller.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

class RejectedPodBackoffTest {
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    private static Pod rejected(Instant created) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("a")
                .withCreationTimestamp(created.truncatedTo(ChronoUnit.SECONDS).toString())
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withPhase("Failed")
                .withReason("OutOfcpu")
                .endStatus()
                .build();
    }

    private static Pod ran(Instant created) {
        return new PodBuilder(rejected(created))
                .editStatus()
                .withStartTime(created.toString())
                .endStatus()
                .build();
    }

    @Test
    void neverWaitsForPodsThatRan() {
        assertThat(RejectedPodBackoff.remaining(List.of(ran(START)), START)).isZero();
    }

    /** A node that has admitted a Pod since then is not rejecting all Pods. */
    @Test
    void ignoresRejectionsBeforeAnAdmittedPod() {
        var later = START.plusSeconds(100);
        var owned = List.of(rejected(START), ran(START.plusSeconds(50)), rejected(later));
        assertThat(RejectedPodBackoff.remaining(owned, later)).isEqualTo(Duration.ofSeconds(1));
        var round = List.of(ran(START), rejected(START));
        assertThat(RejectedPodBackoff.remaining(round, START)).isEqualTo(Duration.ofSeconds(1));
    }

    /** A node that rejects all Pods for an hour gets about twenty Pods, not thousands. */
    @Test
    void slowsDownForANodeThatRejectsAllPods() {
        var owned = new ArrayList<Pod>();
        var rounds = new ArrayList<Instant>();
        for (var now = START; now.isBefore(START.plusSeconds(3600)); now = now.plusMillis(250)) {
            if (RejectedPodBackoff.remaining(owned, now).isZero()) {
                rounds.add(now);
                owned.add(rejected(now));
                owned.add(rejected(now));
            }
        }
        assertThat(rounds).hasSizeBetween(15, 25);
        assertThat(Duration.between(rounds.get(0), rounds.get(1)))
                .isLessThan(Duration.ofSeconds(2));
        var later = START.plusSeconds(7200);
        owned.add(rejected(later));
        assertThat(RejectedPodBackoff.remaining(owned, later))
                .as("forgiven")
                .isEqualTo(Duration.ofSeconds(1));
    }
}
