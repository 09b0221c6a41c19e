package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.state.log.ReplicatedStateMachine.FrozenState;

import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Takes a snapshot whenever the {@link SnapshotPolicy} requires one. The thread that applies
 * entries captures the state, which is cheap, and a separate thread writes it.
 */
final class SnapshotTrigger implements RatisStateMachineAdapter.AppliedListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTrigger.class);

    /** The delay before retrying a failed snapshot. */
    private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Purges the log entries that a newly written snapshot covers. */
    interface LogPurger {
        void run() throws IOException;
    }

    private final ReplicatedStateMachine<?> stateMachine;
    private final SnapshotPolicy policy;
    private final DiskSpaceGuard space;
    private final LongSupplier nanoClock;
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("state-snapshot").daemon().factory());
    private final AtomicReference<@Nullable CompletableFuture<Void>> requested =
            new AtomicReference<>();

    /**
     * The log bytes since the last snapshot. Only the thread that applies entries uses this and the
     * next field.
     */
    private long bytes;

    private long since;

    /** The log entries since the last snapshot. Written only by the thread that applies them. */
    private final AtomicLong entries = new AtomicLong();

    private final AtomicBoolean writing = new AtomicBoolean();
    private volatile long lastSize;
    private volatile long failedAt;
    private volatile boolean failed;

    SnapshotTrigger(
            ReplicatedStateMachine<?> stateMachine,
            SnapshotPolicy policy,
            DiskSpaceGuard space,
            LongSupplier nanoClock) {
        this.stateMachine = stateMachine;
        this.policy = policy;
        this.space = space;
        this.nanoClock = nanoClock;
        this.since = nanoClock.getAsLong();
    }

    /**
     * Requests a snapshot after the next applied entry. The future completes when the snapshot is
     * written, or fails with {@link ReplicatedLogException}.
     */
    CompletableFuture<Void> request() {
        var written = new CompletableFuture<Void>();
        requested.set(written);
        return written;
    }

    /** Returns whether any applied entry is missing from the last completed snapshot. */
    boolean hasNewEntries() {
        return entries.get() > 0 || writing.get() || failed;
    }

    @Override
    public void applied(
            TermIndex position, int entryBytes, SnapshotDirectory snapshots, LogPurger purge) {
        bytes += entryBytes;
        // Do not count empty housekeeping entries, so that an idle member takes no snapshots.
        entries.addAndGet(entryBytes == 0 ? 0 : 1);
        var demand = requested.getAndSet(null);
        if (demand == null && !isDue()) {
            return;
        }
        writing.set(true);
        bytes = 0;
        entries.set(0);
        since = nanoClock.getAsLong();
        var frozen = stateMachine.freeze();
        try {
            writer.execute(() -> write(frozen, position, snapshots, purge, demand));
        } catch (RejectedExecutionException closing) {
            LOG.debug("skipping the snapshot because the log is closing");
            complete(demand, ReplicatedLogException.stopped(closing));
        }
    }

    @Override
    public void close() {
        writer.shutdown();
    }

    private boolean isDue() {
        if (entries.get() == 0 || writing.get()) {
            return false;
        }
        long now = nanoClock.getAsLong();
        if (failed) {
            return now - failedAt >= RETRY_DELAY_NANOS;
        }
        return policy.isDue(bytes, entries.get(), now - since, lastSize);
    }

    private void write(
            FrozenState frozen,
            TermIndex covered,
            SnapshotDirectory snapshots,
            LogPurger purge,
            @Nullable CompletableFuture<Void> demand) {
        var failure = tryToWrite(frozen, covered, snapshots, purge);
        if (failure != null) {
            failedAt = nanoClock.getAsLong();
            LOG.warn("snapshot of index {}: {}", covered.getIndex(), failure.getMessage());
        }
        failed = failure != null;
        writing.set(false);
        complete(demand, failure);
    }

    /**
     * Writes a snapshot and returns any failure instead of throwing it, so that later snapshots are
     * still taken.
     */
    private @Nullable ReplicatedLogException tryToWrite(
            FrozenState frozen, TermIndex covered, SnapshotDirectory snapshots, LogPurger purge) {
        try {
            if (!space.fitsSnapshot(lastSize)) {
                return ReplicatedLogException.noSpace();
            }
            lastSize = snapshots.write(frozen, covered);
        } catch (IOException | RuntimeException | Error e) {
            return ReplicatedLogException.notWritten(e);
        }
        try {
            purge.run();
            return null;
        } catch (IOException | RuntimeException | Error e) {
            return ReplicatedLogException.notPurged(e);
        }
    }

    private static void complete(
            @Nullable CompletableFuture<Void> demand, @Nullable ReplicatedLogException failure) {
        if (demand == null) {
            return;
        }
        if (failure == null) {
            demand.complete(null);
        } else {
            demand.completeExceptionally(failure);
        }
    }
}
