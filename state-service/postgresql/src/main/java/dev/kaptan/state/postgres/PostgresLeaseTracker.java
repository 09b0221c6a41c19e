package dev.kaptan.state.postgres;

import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.lease.LeaseTracker;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Tracks lease expiry in a table column, using the database's clock. Any instance can renew a
 * lease, but only the leader expires it. Concurrent keep-alives share one statement. A keep-alive
 * shortly after the last renewal is not written; to compensate, expiry is delayed by the same time
 * ({@link #SLACK}).
 */
final class PostgresLeaseTracker implements LeaseTracker {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresLeaseTracker.class);

    /** The fraction of a lease's TTL, capped at one second, by which its expiry may be late. */
    private static final double SLACK = 0.1;

    /** The number of cached renewal times below which the cache is never pruned. */
    private static final int CLEANUP_THRESHOLD = 1_000;

    private final LeaseRepository rows;
    private final PostgresLog log;
    private final InMemoryReplica replica;
    private final DatabaseRetry retry;
    private final Map<Long, Long> renewedAt = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<Long> waiting = new ConcurrentLinkedQueue<>();
    private final CoalescedCall<Set<Long>> renewals = CoalescedCall.ofBlocking(this::renewWaiting);

    PostgresLeaseTracker(
            PostgresDatabase database,
            PostgresLog log,
            InMemoryReplica replica,
            DatabaseRetry retry) {
        this.rows = database.repository(LeaseRepository.class);
        this.log = log;
        this.replica = replica;
        this.retry = retry;
    }

    @Override
    public @Nullable Long keepAlive(long id) {
        var ttl = ttl(id);
        if (ttl == null) {
            renewedAt.remove(id);
            return null;
        }
        long now = System.nanoTime();
        var before = renewedAt.get(id);
        if (before != null && now - before < slackNanos(ttl)) {
            return ttl;
        }
        boolean lives = retry.withRetries(() -> renew(id));
        if (!lives) {
            renewedAt.remove(id);
            return null;
        }
        renewedAt.put(id, now);
        pruneRenewalTimes();
        return ttl;
    }

    @Override
    public @Nullable Long remainingSeconds(long id) {
        return retry.withRetries(() -> new RemainingTtl(rows.remainingSeconds(id))).seconds();
    }

    private record RemainingTtl(@Nullable Long seconds) {}

    @Override
    public List<Long> expired() {
        try {
            rows.expire(SLACK);
            return rows.expired();
        } catch (DataAccessException | TransactionException e) {
            LOG.debug("leases cannot expire while the database is unavailable", e);
            return List.of();
        }
    }

    @Override
    public int count() {
        return replica.leases();
    }

    /**
     * Returns a lease's TTL. If the lease is unknown, first catches up with the database, because
     * another instance may have just granted it.
     */
    private @Nullable Long ttl(long id) {
        var known = replica.leaseTtlSeconds(id);
        if (known == null) {
            log.barrier();
            known = replica.leaseTtlSeconds(id);
        }
        return known;
    }

    private boolean renew(long id) {
        waiting.add(id);
        return renewals.get().contains(id);
    }

    private Set<Long> renewWaiting() {
        var ids = new ArrayList<Long>();
        for (var id = waiting.poll(); id != null; id = waiting.poll()) {
            ids.add(id);
        }
        return ids.isEmpty() ? Set.of() : new HashSet<>(rows.renew(ids));
    }

    /** Removes the renewal times of leases that no longer exist. */
    private void pruneRenewalTimes() {
        if (renewedAt.size() > 2 * (replica.leases() + CLEANUP_THRESHOLD)) {
            renewedAt.keySet().removeIf(id -> replica.leaseTtlSeconds(id) == null);
        }
    }

    private static long slackNanos(long ttlSeconds) {
        return (long) (Math.min(1, ttlSeconds * SLACK) * TimeUnit.SECONDS.toNanos(1));
    }
}
