package dev.kaptan.helpers.time;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;

/**
 * Exponential backoff between an initial and a maximum delay.
 *
 * @param first the delay after the first failure
 * @param max the maximum delay before jitter
 * @param jitter the maximum fraction added to the delay, to spread out retries
 * @param random yields numbers in [0, 1)
 */
public record Backoff(Duration first, Duration max, double jitter, DoubleSupplier random) {
    /** The backoff of client-go's per-item rate limiter: 5 ms to 1000 s. */
    public static final Backoff PER_KEY =
            exponential(Duration.ofMillis(5), Duration.ofSeconds(1000));

    public Backoff {
        if (first.isNegative() || first.isZero() || max.compareTo(first) < 0) {
            throw new IllegalArgumentException(
                    "backoff needs a positive initial delay no greater than the maximum: "
                            + first
                            + " to "
                            + max);
        }
        if (jitter < 0) {
            throw new IllegalArgumentException("jitter " + jitter + " is negative");
        }
    }

    /** Creates a backoff that doubles from {@code first} to {@code max}, without jitter. */
    public static Backoff exponential(Duration first, Duration max) {
        return new Backoff(first, max, 0, () -> 0);
    }

    /** Returns a copy that adds up to the given fraction as jitter. */
    public Backoff jittered(double fraction) {
        return new Backoff(first, max, fraction, () -> ThreadLocalRandom.current().nextDouble());
    }

    /**
     * Returns the delay before the next attempt.
     *
     * @param failures the number of failures before the latest one; 0 for the first
     */
    public Duration after(int failures) {
        var delay = max;
        if (failures < Long.numberOfLeadingZeros(first.toNanos()) - 1) {
            var doubled = Duration.ofNanos(first.toNanos() << failures);
            delay = doubled.compareTo(max) < 0 ? doubled : max;
        }
        return delay.plusNanos((long) (delay.toNanos() * jitter * random.getAsDouble()));
    }

    /** Returns twice the previous delay, but at most {@code max}. */
    public static Duration doubled(Duration previous, Duration max) {
        var doubled = previous.multipliedBy(2);
        return doubled.compareTo(max) < 0 ? doubled : max;
    }
}
