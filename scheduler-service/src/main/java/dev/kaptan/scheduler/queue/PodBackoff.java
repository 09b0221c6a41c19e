package dev.kaptan.scheduler.queue;

import java.time.Duration;

/**
 * Exponential backoff after failed scheduling attempts, doubling from {@code initial} to {@code
 * max}.
 */
public record PodBackoff(Duration initial, Duration max) {

    /** Upstream's podInitialBackoffSeconds and podMaxBackoffSeconds. */
    public static final PodBackoff STANDARD =
            new PodBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private static final int MAX_DOUBLINGS = 30;

    public PodBackoff {
        if (initial.isNegative() || initial.compareTo(max) > 0) {
            throw new IllegalArgumentException(
                    "backoff must be a non-negative, non-decreasing range, but is "
                            + initial
                            + " to "
                            + max);
        }
    }

    Duration after(int attempts) {
        Duration doubled = initial.multipliedBy(1L << Math.clamp(attempts - 1, 0, MAX_DOUBLINGS));
        return doubled.compareTo(max) < 0 ? doubled : max;
    }
}
