package dev.kaptan.service;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A deadline that resets whenever the work makes progress, like a Deployment's {@code
 * progressDeadlineSeconds}. For work whose duration depends on the data size. Not thread-safe.
 */
public final class ProgressDeadline {

    private final LongSupplier nanoClock;
    private @Nullable Object state;
    private long changedAt;

    public ProgressDeadline(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Records the state of the work and returns whether it has been unchanged for the timeout.
     *
     * @param current any value that differs, by {@code equals}, after the work has made progress
     */
    public boolean isExceeded(Object current, Duration timeout) {
        long now = nanoClock.getAsLong();
        if (!current.equals(state)) {
            state = current;
            changedAt = now;
        }
        return now - changedAt >= timeout.toNanos();
    }
}
