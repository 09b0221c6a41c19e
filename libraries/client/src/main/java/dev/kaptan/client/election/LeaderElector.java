package dev.kaptan.client.election;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Elects one leader among several processes. {@link #run} blocks for as long as this process is a
 * candidate.
 *
 * <p>The listener is called on the elector's thread, so its callbacks never overlap.
 */
public final class LeaderElector implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderElector.class);

    /** Leadership callbacks. Both must return within a few seconds. */
    public interface Listener {
        /** Called when this process becomes the leader. */
        default void started() {}

        /**
         * Called when this process loses leadership. The process must stop its leader-only work.
         */
        default void stopped() {}
    }

    /** Sleeps between attempts; injected so that tests need not wait. */
    @FunctionalInterface
    public interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    private final LeaderElectionSettings settings;
    private final LeaseClient lease;
    private final Listener listener;
    private final InstantSource clock;
    private final InstantSource monotonicClock;
    private final Sleeper sleeper;
    private final LeaseElectionState election;
    private volatile boolean leading;
    private @Nullable Lease last;
    private volatile Instant renewedAt = Instant.MIN;

    /**
     * @param clock the clock for timestamps in the Lease
     * @param monotonicClock a monotonic clock that measures the time since the last renewal
     */
    public LeaderElector(
            LeaderElectionSettings settings,
            LeaseClient lease,
            Listener listener,
            InstantSource clock,
            InstantSource monotonicClock,
            Sleeper sleeper) {
        this.settings = settings;
        this.lease = lease;
        this.listener = listener;
        this.clock = clock;
        this.monotonicClock = monotonicClock;
        this.sleeper = sleeper;
        this.election = new LeaseElectionState(settings);
    }

    /**
     * Returns whether this process leads, and has renewed the Lease within the deadline. Unlike the
     * listener, it is also right while a renewal hangs, and after a pause of the process.
     */
    public boolean holdsLease() {
        return leading
                && monotonicClock.instant().isBefore(renewedAt.plus(settings.renewDeadline()));
    }

    /** Takes part in the election until the thread is interrupted, then releases the Lease. */
    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                sleeper.sleep(attempt());
            }
        } catch (InterruptedException stopping) {
            LOG.debug("{}: no longer standing for election", settings.name());
        } finally {
            // Clears the interrupt flag, which would make the release fail immediately.
            boolean interrupted = Thread.interrupted();
            release();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Makes one attempt to acquire or renew the Lease; returns the delay before the next attempt.
     */
    Duration attempt() {
        try {
            if (acquireOrRenew()) {
                becomeLeader();
                return settings.renewInterval();
            }
            stepDown();
        } catch (RuntimeException failure) {
            LOG.debug("{}: {}", settings.name(), failure.getMessage());
            last = null;
            if (!holdsLease()) {
                stepDown();
            }
        }
        return settings.retryPeriod();
    }

    private boolean acquireOrRenew() {
        var now = clock.instant();
        var begun = monotonicClock.instant();
        // The leader reuses its cached Lease. If another candidate has taken over, the update
        // conflicts and the next attempt reads the Lease again.
        var current = leading && last != null ? last : lease.get();
        if (current == null) {
            last = lease.create(election.acquiredOrRenewed(null, now));
        } else if (election.canAcquire(current, begun)) {
            last = lease.update(election.acquiredOrRenewed(current, now));
        } else {
            return false;
        }
        renewedAt = begun;
        return true;
    }

    private void becomeLeader() {
        if (!leading) {
            leading = true;
            LOG.info("{} leads as {}", settings.name(), settings.identity());
            listener.started();
        }
    }

    private void stepDown() {
        if (leading) {
            leading = false;
            LOG.warn("{} lost the lead of {}", settings.identity(), settings.name());
            listener.stopped();
        }
    }

    private void release() {
        if (!leading) {
            return;
        }
        leading = false;
        listener.stopped();
        try {
            var current = lease.get();
            if (current != null && election.isHeldBySelf(current)) {
                lease.update(election.released(current, clock.instant()));
            }
        } catch (RuntimeException unreachable) {
            LOG.debug("{}: not released: {}", settings.name(), unreachable.getMessage());
        }
    }
}
