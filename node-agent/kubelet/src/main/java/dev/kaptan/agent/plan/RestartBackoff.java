package dev.kaptan.agent.plan;

import dev.kaptan.helpers.time.Backoff;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/**
 * The delay before a failed operation is retried: 10 s, doubling up to 5 min, and reset after 10
 * min without failure (upstream's {@code flowcontrol.Backoff} with the kubelet's values).
 *
 * @param delay the delay after the next failure
 * @param since when the delay was last increased
 */
public record RestartBackoff(Duration delay, Instant since) {

    public static final Duration INITIAL_DELAY = Duration.ofSeconds(10);
    public static final Duration MAX_DELAY = Duration.ofMinutes(5);
    private static final Duration RESET_AFTER = MAX_DELAY.multipliedBy(2);

    /**
     * Returns the increased backoff after a retry, or the initial backoff if the previous one is
     * null or has expired.
     */
    public static RestartBackoff next(
            @Nullable RestartBackoff previous, Instant failedAt, Instant now) {
        if (previous == null || previous.expired(failedAt)) {
            return new RestartBackoff(INITIAL_DELAY, now);
        }
        return new RestartBackoff(Backoff.doubled(previous.delay, MAX_DELAY), now);
    }

    /** Returns the earliest time at which a failure at {@code failedAt} may be retried. */
    public Instant until(Instant failedAt) {
        return expired(failedAt) ? failedAt : failedAt.plus(delay);
    }

    private boolean expired(Instant failedAt) {
        return Duration.between(since, failedAt).compareTo(RESET_AFTER) > 0;
    }
}
