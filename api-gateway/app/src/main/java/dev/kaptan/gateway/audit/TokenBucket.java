package dev.kaptan.gateway.audit;

import java.util.function.LongSupplier;

/**
 * Spreads what one thread sends over time, as upstream's rate limiter does: some at once after a
 * rest, the others at an even rate.
 */
final class TokenBucket {

    private static final double SECOND = 1e9;

    private final AuditSettings.Throttle throttle;
    private final LongSupplier nanoClock;
    private double tokens;
    private long filled;

    TokenBucket(AuditSettings.Throttle throttle, LongSupplier nanoClock) {
        this.throttle = throttle;
        this.nanoClock = nanoClock;
        this.tokens = throttle.burst();
        this.filled = nanoClock.getAsLong();
    }

    /** Takes a token, and tells how many nanoseconds it takes until it is there. */
    long take() {
        long now = nanoClock.getAsLong();
        double grown = (now - filled) / SECOND * throttle.perSecond();
        tokens = Math.min(throttle.burst(), tokens + grown) - 1;
        filled = now;
        return tokens >= 0 ? 0 : (long) (-tokens / throttle.perSecond() * SECOND);
    }
}
