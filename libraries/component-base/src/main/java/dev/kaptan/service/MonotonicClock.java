package dev.kaptan.service;

import java.time.Instant;
import java.time.InstantSource;

/**
 * A clock for measuring durations that is unaffected by changes to the wall clock. Like Go's
 * monotonic time, which upstream uses, it pauses while the host is suspended.
 *
 * <p>Its instants start near the wall-clock time but should only be compared with each other.
 */
public final class MonotonicClock implements InstantSource {

    private final Instant start = Instant.now();
    private final long nanos = System.nanoTime();

    @Override
    public Instant instant() {
        return start.plusNanos(System.nanoTime() - nanos);
    }
}
