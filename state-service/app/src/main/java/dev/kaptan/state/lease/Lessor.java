package dev.kaptan.state.lease;

import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StoreStateMachine;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks lease deadlines, like etcd's lessor. Deadlines are not replicated: after a restart or on
 * becoming leader, every lease is reset to its full TTL, so no lease expires early.
 */
public final class Lessor implements StoreStateMachine.ApplyListener, LeaseTracker {

    private record LeaseDeadline(long nanos, long id) {}

    /**
     * A lease and its deadline.
     *
     * @param expired whether the lease was reported as expired. It can then no longer be renewed,
     *     because its revocation may already be in the log.
     */
    private record TrackedLease(long ttlSeconds, long deadline, boolean expired) {}

    private final LongSupplier nanoClock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, TrackedLease> leases = new HashMap<>();

    /**
     * The leases' deadlines, earliest first; used only by the leader. A renewal leaves the old
     * deadline queued, and the lease is requeued when that deadline passes.
     */
    private final PriorityQueue<LeaseDeadline> deadlines =
            new PriorityQueue<>((one, other) -> Long.compare(one.nanos - other.nanos, 0));

    private @Nullable MvccStore currentStore;

    /** Whether this member is the leader, which alone expires leases. Guarded by the lock. */
    private boolean leading = true;

    /** Creates a lessor with a monotonic clock such as {@link System#nanoTime}. */
    public Lessor(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    @Override
    public void onApplied(MvccStore store, long revision) {
        if (store != currentStore) {
            currentStore = store;
            locked(() -> reloadFrom(store));
        }
    }

    @Override
    public void onExecuted(StoreCommand command, CommandOutcome outcome) {
        if (!(outcome instanceof CommandOutcome.Succeeded done)) {
            return;
        }
        if (done.result() instanceof CommandResult.LeaseGranted granted) {
            locked(() -> start(granted.id(), granted.ttlSeconds()));
        } else if (command instanceof StoreCommand.LeaseRevoke revoke) {
            locked(() -> leases.remove(revoke.id()));
        }
    }

    @Override
    public void leading(boolean leads) {
        locked(() -> {
            leading = leads;
            deadlines.clear();
            if (leads) {
                leases.replaceAll((id, lease) -> withFullTtl(lease.ttlSeconds));
                leases.forEach((id, lease) -> deadlines.add(new LeaseDeadline(lease.deadline, id)));
            }
            return null;
        });
    }

    @Override
    public @Nullable Long keepAlive(long id) {
        return locked(() -> {
            var lease = leases.get(id);
            if (lease == null || lease.expired) {
                return null;
            }
            leases.put(id, withFullTtl(lease.ttlSeconds));
            return lease.ttlSeconds;
        });
    }

    @Override
    public @Nullable Long remainingSeconds(long id) {
        return locked(() -> {
            var lease = leases.get(id);
            long nanos = lease == null ? 0 : lease.deadline - nanoClock.getAsLong();
            return lease == null ? null : TimeUnit.NANOSECONDS.toSeconds(nanos);
        });
    }

    /** Returns the expired leases. Each is returned again every second until it is revoked. */
    @Override
    public List<Long> expired() {
        return locked(() -> {
            var expired = new ArrayList<Long>();
            long now = nanoClock.getAsLong();
            for (var next = deadlines.peek();
                    next != null && next.nanos - now <= 0;
                    next = deadlines.peek()) {
                deadlines.remove();
                checkExpiry(next.id, now, expired);
            }
            return expired;
        });
    }

    @Override
    public int count() {
        return locked(leases::size);
    }

    int deadlineCount() {
        return locked(deadlines::size);
    }

    private void checkExpiry(long id, long now, List<Long> expired) {
        var lease = leases.get(id);
        if (lease == null) {
            return;
        }
        if (lease.deadline - now > 0) {
            deadlines.add(new LeaseDeadline(lease.deadline, id));
        } else {
            expired.add(id);
            leases.put(id, new TrackedLease(lease.ttlSeconds, lease.deadline, true));
            deadlines.add(new LeaseDeadline(now + TimeUnit.SECONDS.toNanos(1), id));
        }
    }

    private @Nullable Void reloadFrom(MvccStore store) {
        leases.clear();
        deadlines.clear();
        var view = store.view();
        for (long id : view.leases()) {
            var ttl = view.leaseTtlSeconds(id);
            start(id, ttl == null ? 0 : ttl);
        }
        return null;
    }

    private @Nullable TrackedLease start(long id, long ttlSeconds) {
        var lease = withFullTtl(ttlSeconds);
        if (leading) {
            deadlines.add(new LeaseDeadline(lease.deadline, id));
        }
        return leases.put(id, lease);
    }

    private TrackedLease withFullTtl(long ttlSeconds) {
        long deadline = nanoClock.getAsLong() + TimeUnit.SECONDS.toNanos(ttlSeconds);
        return new TrackedLease(ttlSeconds, deadline, false);
    }

    private <T extends @Nullable Object> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
