package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the calls to Ratis, and turns their failures into those of the log. */
final class RaftCalls {
    private static final Duration PAUSE = Duration.ofMillis(20);

    private RaftCalls() {}

    /**
     * Returns the time that is left, but at least a millisecond, because zero means none to Ratis.
     */
    static Duration timeout(Deadline deadline) {
        return Duration.ofMillis(Math.max(1, deadline.remaining().toMillis()));
    }

    /** Throws every failure, including a timeout, as a {@link ReplicatedLogException}. */
    static <T> T await(Deadline deadline, Future<T> future) {
        try {
            return future.get(timeout(deadline).toMillis(), TimeUnit.MILLISECONDS);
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
    static void pauseOrThrow(Deadline deadline, ReplicatedLogException otherwise) {
        try {
            if (!deadline.pause(PAUSE)) {
                throw otherwise;
            }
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
