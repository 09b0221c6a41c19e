package dev.kaptan.state.ratis;

import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The {@link System#nanoTime} instant at which a call times out. */
record Deadline(long nanos) {

    private static final long PAUSE_MILLIS = 20;

    static Deadline in(Duration duration) {
        return new Deadline(System.nanoTime() + duration.toNanos());
    }

    long nanosLeft() {
        return nanos - System.nanoTime();
    }

    long millisLeft() {
        return Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanosLeft()));
    }

    boolean isExpired() {
        return nanosLeft() <= 0;
    }

    /**
     * Waits for the future until this deadline. Every failure, including a timeout, is thrown as a
     * {@link ReplicatedLogException}.
     */
    <T> T await(Future<T> future) {
        try {
            return future.get(millisLeft(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw translate(e.getCause());
        } catch (TimeoutException e) {
            throw ReplicatedLogException.timeout(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ReplicatedLogException.timeout(e);
        }
    }

    /** Sleeps before a retry, or throws {@code otherwise} if the deadline has passed. */
    void pauseOrThrow(ReplicatedLogException otherwise) {
        if (isExpired()) {
            throw otherwise;
        }
        try {
            Thread.sleep(Math.min(PAUSE_MILLIS, millisLeft()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ReplicatedLogException.timeout(e);
        }
    }

    private static RuntimeException translate(@Nullable Throwable cause) {
        return switch (cause) {
            case ReplicatedLogException ours -> ours;
            case MembershipException ours -> ours;
            case null, default -> ReplicatedLogException.timeout(cause);
        };
    }
}
