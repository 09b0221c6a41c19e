package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

class LogReplayMonitorTest {

    private static final long LAST_INDEX = 6;

    private final CompletableFuture<Void> leading = new CompletableFuture<>();
    private final List<String> reported = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private long applied;
    private boolean running = true;

    /** Each poll takes four minutes and moves the applied index by the given step. */
    private void replay(LongUnaryOperator step) throws IOException {
        new LogReplayMonitor(
                        () -> {
                            now = now.plusMinutes(4);
                            applied = step.applyAsLong(applied);
                            if (applied == LAST_INDEX) {
                                leading.complete(null);
                            }
                            return applied;
                        },
                        LAST_INDEX,
                        () -> running,
                        reported::add,
                        () -> now.toNanos())
                .await(leading);
    }

    @Test
    void aSlowReplayContinuesAndReportsWhileItMakesProgress() throws IOException {
        replay(index -> index + 1);

        assertThat(now).isGreaterThan(LogReplayMonitor.STALL_TIMEOUT.multipliedBy(4));
        assertThat(reported).hasSize(6).contains("Replaying the store's log: entry 3 of 6");
    }

    @Test
    void aStalledReplayFailsWithItsPosition() {
        assertThatIOException()
                .isThrownBy(() -> replay(index -> Math.min(index + 1, 2)))
                .isInstanceOf(ReplayStalledException.class)
                .withMessage("log replay made no progress for 5 minutes at entry 2 of 6");
    }

    @Test
    void doesNotWaitForAFailedMember() {
        running = false;

        assertThatIOException()
                .isThrownBy(() -> replay(index -> 1))
                .withMessage("the log cannot be replayed after entry 1 of 6");
    }
}
