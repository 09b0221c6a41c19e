package dev.kaptan.state.ratis;

import dev.kaptan.service.ProgressDeadline;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Waits for a single-member cluster to replay its log, and fails if the replay stalls.
 *
 * @param appliedIndex the last index that the state machine has applied
 * @param lastIndex the last index in the log
 * @param running returns false once the member has failed
 * @param progress receives a user-facing message every few seconds
 */
record LogReplayMonitor(
        LongSupplier appliedIndex,
        long lastIndex,
        BooleanSupplier running,
        Consumer<String> progress,
        LongSupplier nanoClock) {

    static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 100;

    /**
     * Blocks until the log is replayed.
     *
     * @param leading completes when the member has applied its whole log
     * @throws ReplayStalledException if no entry is applied for {@link #STALL_TIMEOUT}
     * @throws IOException if the member fails, or the thread is interrupted
     */
    void await(Future<?> leading) throws IOException {
        var deadline = new ProgressDeadline(nanoClock);
        long reportedAt = nanoClock.getAsLong();
        while (!completes(leading)) {
            long applied = Math.min(Math.max(0, appliedIndex.getAsLong()), lastIndex);
            var position = "entry %d of %d".formatted(applied, lastIndex);
            if (!running.getAsBoolean()) {
                throw new IOException("the log cannot be replayed after " + position);
            }
            if (deadline.isExceeded(applied, STALL_TIMEOUT)) {
                throw new ReplayStalledException(position, STALL_TIMEOUT);
            }
            long now = nanoClock.getAsLong();
            if (now - reportedAt >= REPORT_INTERVAL.toNanos()) {
                reportedAt = now;
                progress.accept("Replaying the store's log: " + position);
            }
        }
    }

    private static boolean completes(Future<?> leading) throws IOException {
        try {
            leading.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IOException("the single member did not become leader", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting", e);
        }
    }
}
