package dev.kaptan.gateway.audit;

import java.util.function.LongSupplier;

/**
 * A token bucket rate limiter for one thread, like upstream's: it allows a burst after an idle
 * period and a steady rate otherwise.
 */
final class TokenBucket {

    private static final double SECOND = 1e9;

    private final AuditSettings.Throttle throttle;
    private final LongSupplier nanoClock;
    private double tokens;
    private long lastRefillNanos;

    TokenBucket(AuditSettings.Throttle throttle, LongSupplier nanoClock) {
        this.throttle = throttle;
        this.nanoClock = nanoClock;
        this.tokens = throttle.burst();
        this.lastRefillNanos = nanoClock.getAsLong();
    }

    /** Takes a token and returns the nanoseconds to wait until it is available. */
    long take() {
        long now = nanoClock.getAsLong();
        double grown = (now - lastRefillNanos) / SECOND * throttle.perSecond();
        tokens = Math.min(throttle.burst(), tokens + grown) - 1;
        lastRefillNanos = now;
        return tokens >= 0 ? 0 : (long) (-tokens / throttle.perSecond() * SECOND);
    }
}
