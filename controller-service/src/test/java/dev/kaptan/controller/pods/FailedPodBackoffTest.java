package dev.kaptan.controller.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;

class FailedPodBackoffTest {
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    private final FailedPodBackoff failed = new FailedPodBackoff();

    private static StatefulSet set(long generation) {
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withUid("u")
                .withGeneration(generation)
                .endMetadata()
                .build();
    }

    @Test
    void theBackoffGrowsWithEachFailure() {
        assertThat(failed.remaining(set(1), "web-0", START)).isZero();
        assertThat(failed.remaining(set(1), "web-0", START)).isEqualTo(Duration.ofSeconds(1));
        assertThat(failed.remaining(set(1), "web-1", START)).isZero();
        var next = START.plusSeconds(1);
        assertThat(failed.remaining(set(1), "web-0", next)).isZero();
        assertThat(failed.remaining(set(1), "web-0", next)).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void aNewGenerationResetsTheBackoff() {
        assertThat(failed.remaining(set(1), "web-0", START)).isZero();
        assertThat(failed.remaining(set(1), "web-0", START)).isPositive();
        assertThat(failed.remaining(set(2), "web-0", START)).isZero();
    }
}
