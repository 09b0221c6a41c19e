package dev.kaptan.state.lease;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Tracks lease expiry. Calls may block and may throw {@code ReplicatedLogException}. */
public interface LeaseTracker {

    /**
     * Renews a lease and returns its TTL in seconds, or null if the lease does not exist or is
     * about to be revoked.
     */
    @Nullable Long keepAlive(long id);

    /** Returns the remaining TTL in seconds, or null if the lease does not exist. */
    @Nullable Long remainingSeconds(long id);

    /** Returns the expired leases that are not yet revoked. The leader calls this every second. */
    List<Long> expired();

    int count();
}
