package dev.kaptan.helpers.time;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The end of a wait. Whatever polls for a condition uses it, so that every such wait has a timeout
 * and tries at least once:
 *
 * <pre>{@code
 * var deadline = Deadline.in(timeout);
 * do {
 *     if (attempt()) return;
 * } while (deadline.pause(interval));
 * throw new IOException("timed out");
 * }</pre>
 */
public final class Deadline {
    private final LongSupplier nanoClock;
    private final long end;

    private Deadline(LongSupplier nanoClock, Duration timeout) {
        this.nanoClock = nanoClock;
        end = nanoClock.getAsLong() + TimeUnit.NANOSECONDS.convert(timeout);
    }

    /** Returns a deadline that a change of the host's time does not move. */
    public static Deadline in(Duration timeout) {
        return new Deadline(System::nanoTime, timeout);
    }

    /** Returns a deadline on a component's own clock, which a test may advance. */
    public static Deadline in(Duration timeout, InstantSource clock) {
        var start = clock.instant();
        return new Deadline(
                () -> TimeUnit.NANOSECONDS.convert(Duration.between(start, clock.instant())),
                timeout);
    }

    /** Returns the time that is left; zero once the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, end - nanoClock.getAsLong()));
    }

    public boolean isExpired() {
        return end - nanoClock.getAsLong() <= 0;
    }

    /**
     * Sleeps before another attempt, but not beyond the deadline.
     *
     * @return false, at once, if the deadline had passed
     */
    public boolean pause(Duration interval) throws InterruptedException {
        var left = remaining();
        if (left.isZero()) {
            return false;
        }
        Thread.sleep(left.compareTo(interval) < 0 ? left : interval);
        return true;
    }

    /** Polls a condition, and returns whether it has become true in time. */
    public boolean await(Duration interval, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (!pause(interval)) {
                return false;
            }
        }
        return true;
    }
}
