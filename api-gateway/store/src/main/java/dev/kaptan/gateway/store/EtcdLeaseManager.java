package dev.kaptan.gateway.store;

import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * Shares etcd leases among keys that expire at about the same time, like upstream's lease manager.
 * One lease per Event would cost the store more than the Event itself.
 */
public final class EtcdLeaseManager {

    /** The maximum time for which a lease is reused. Keys may outlive their TTL by this much. */
    private static final long REUSE_SECONDS = 60;

    /** The maximum time for which a lease is reused, as a percentage of the TTL. */
    private static final long REUSE_PERCENT = 5;

    /** Limits the number of keys that one lease revocation deletes. */
    private static final int KEYS_PER_LEASE = 1000;

    private final LongUnaryOperator grant;
    private final Clock clock;
    private final Map<Long, SharedLease> byTimeToLive = new HashMap<>();

    private record SharedLease(long id, long reusableUntilMillis, int keys) {
        boolean isUsable(long now) {
            return now < reusableUntilMillis && keys < KEYS_PER_LEASE;
        }
    }

    /**
     * @param grant creates a lease with a TTL in seconds and returns its ID
     */
    public EtcdLeaseManager(LongUnaryOperator grant, Clock clock) {
        this.grant = grant;
        this.clock = clock;
    }

    /** Returns the ID of a lease that lasts at least {@code ttlSeconds} from now. */
    public long leaseFor(long ttlSeconds) {
        var reused = reuse(ttlSeconds);
        if (reused != 0) {
            return reused;
        }
        long extra = Math.min(REUSE_SECONDS, ttlSeconds * REUSE_PERCENT / 100);
        long requestedAt = clock.millis();
        long id = grant.applyAsLong(ttlSeconds + extra);
        remember(ttlSeconds, new SharedLease(id, requestedAt + extra * 1000, 1));
        return id;
    }

    /** Stops sharing the current lease for a TTL. */
    public synchronized void forget(long ttlSeconds) {
        byTimeToLive.remove(ttlSeconds);
    }

    private synchronized long reuse(long ttlSeconds) {
        var shared = byTimeToLive.get(ttlSeconds);
        if (shared == null || !shared.isUsable(clock.millis())) {
            return 0;
        }
        byTimeToLive.put(
                ttlSeconds,
                new SharedLease(shared.id, shared.reusableUntilMillis, shared.keys + 1));
        return shared.id;
    }

    private synchronized void remember(long ttlSeconds, SharedLease shared) {
        byTimeToLive.put(ttlSeconds, shared);
    }
}
