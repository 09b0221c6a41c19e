package dev.kaptan.service;

import java.time.Instant;
import java.time.InstantSource;

/**
 * Tells how long something lasts, which the machine's clock does not once somebody sets it. Like
 * Go's monotonic time, which upstream measures with, it stands still while the machine sleeps.
 *
 * <p>Its instants are near the time of day at first. They are for comparison with each other alone.
 */
public final class MonotonicClock implements InstantSource {

    private final Instant start = Instant.now();
    private final long nanos = System.nanoTime();

    @Override
    public Instant instant() {
        return start.plusNanos(System.nanoTime() - nanos);
    }
}
