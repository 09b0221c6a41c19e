package dev.kaptan.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookTarget;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.TestPods;

import io.fabric8.kubernetes.api.model.Probe;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class PauseLeaseTest {
    @TempDir Path directory;
    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final AtomicInteger runs = new AtomicInteger();
    private PauseLease lease;

    @BeforeEach
    void hold() throws IOException {
        lease = new PauseLease(directory, () -> now);
        lease.hold(List.of("paused"));
    }

    /** Runs a probe that fails the first time. */
    private boolean probe(String containerId, Runnable duringFirst) {
        var container =
                PodContainer.mainContainers(TestPods.pod("Always", TestPods.container("app")))
                        .getFirst();
        return lease.guard(
                        (_, _, _) -> {
                            if (runs.getAndIncrement() > 0) {
                                return new ProbeOrHookResult(ProbeOrHookResult.Outcome.SUCCESS, "");
                            }
                            duringFirst.run();
                            return new ProbeOrHookResult(
                                    ProbeOrHookResult.Outcome.FAILURE, "timeout");
                        })
                .run(
                        new Probe(),
                        new ProbeOrHookTarget(container, containerId, null),
                        Duration.ZERO)
                .success();
    }

    private void release() {
        try {
            lease.release();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aFailedProbeWaitsForTheReleaseAndIsRepeated() {
        var result = CompletableFuture.supplyAsync(() -> probe("paused-in-full", () -> {}));
        assertThat(result.copy()).failsWithin(600, TimeUnit.MILLISECONDS);

        release();

        assertThat(result).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
    }

    @Test
    void aProbeThatFailsJustAfterTheReleaseIsRepeated() {
        assertThat(probe("paused", this::release)).isTrue();
    }

    @Test
    void theFailureOfAnotherContainerCounts() {
        assertThat(probe("other", () -> {})).isFalse();
    }

    @Test
    void aFailureLongAfterTheReleaseCounts() {
        release();
        now = now.plusSeconds(2);

        assertThat(probe("paused", () -> {})).isFalse();
    }

    @Test
    void expiresUnlessItIsRenewedAndThenSuspendsNoProbeForGood() throws IOException {
        now = now.plus(PauseLease.DURATION);
        lease.hold(List.of("paused"));
        now = now.plus(PauseLease.DURATION);
        assertThat(lease.isExpired()).isFalse();

        now = now.plusSeconds(60);

        assertThat(lease.isExpired()).isTrue();
        assertThat(probe("paused", () -> {})).isFalse();
    }
}
