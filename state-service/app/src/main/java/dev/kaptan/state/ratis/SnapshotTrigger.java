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
 * Takes a snapshot whenever the policy says so, so that restarts replay little and snapshots never
 * dominate the writing. The state is frozen on the applying thread, which costs nothing, and
 * written on a thread of its own.
 */
final class SnapshotTrigger implements RatisStateMachineAdapter.AppliedListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTrigger.class);

    /** After a snapshot that could not be written. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** What remains to be done once a snapshot is written: drop the entries before it. */
    interface LogPurger {
        void run() throws IOException;
    }

    private final ReplicatedStateMachine<?> machine;
    private final SnapshotPolicy policy;
    private final DiskSpaceGuard space;
    private final LongSupplier nanoClock;
    private final ExecutorService appender =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("state-snapshot").daemon().factory());
    private final AtomicReference<@Nullable CompletableFuture<Void>> demanded =
            new AtomicReference<>();

    /** Touched by the applying thread only, as is the next one. */
    private long bytes;

    private long since;

    /** Written by the applying thread only. */
    private final AtomicLong entries = new AtomicLong();

    private final AtomicBoolean writing = new AtomicBoolean();
    private volatile long lastSize;
    private volatile long failedAt;
    private volatile boolean failed;

    SnapshotTrigger(
            ReplicatedStateMachine<?> machine,
            SnapshotPolicy policy,
            DiskSpaceGuard space,
            LongSupplier nanoClock) {
        this.machine = machine;
        this.policy = policy;
        this.space = space;
        this.nanoClock = nanoClock;
        this.since = nanoClock.getAsLong();
    }

    /**
     * Makes the next entry that is applied take a snapshot; completes when that is written, or with the {@link ReplicatedLogException} that says why it is not.
     */
    CompletableFuture<Void> demand() {
        var written = new CompletableFuture<Void>();
        demanded.set(written);
        return written;
    }

    /** Whether entries were applied that no complete snapshot covers. */
    boolean hasNewEntries() {
        return entries.get() > 0 || writing.get() || failed;
    }

    @Override
    public void applied(TermIndex position, int entryBytes, SnapshotDirectory snapshots, LogPurger purge) {
        bytes += entryBytes;
        // Skips empty entries, which Raft and this log write by themselves: a member without writes
        // takes no snapshots.
        entries.addAndGet(entryBytes == 0 ? 0 : 1);
        var demand = demanded.getAndSet(null);
        if (demand == null && !isDue()) {
            return;
        }
        writing.set(true);
        bytes = 0;
        entries.set(0);
        since = nanoClock.getAsLong();
        var frozen = machine.freeze();
        try {
            appender.execute(() -> write(frozen, position, snapshots, purge, demand));
        } catch (RejectedExecutionException closing) {
            LOG.debug("no snapshot any more, for the log is closing");
            answer(demand, ReplicatedLogException.stopped(closing));
        }
    }

    @Override
    public void close() {
        appender.shutdown();
    }

    private boolean isDue() {
        if (entries.get() == 0 || writing.get()) {
            return false;
        }
        long now = nanoClock.getAsLong();
        if (failed) {
            return now - failedAt >= PAUSE_NANOS;
        }
        return policy.due(bytes, entries.get(), now - since, lastSize);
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
        answer(demand, failure);
    }

    /** Catches everything, so that the caller gets an answer and the next snapshot is taken. */
    private @Nullable ReplicatedLogException tryToWrite(
            FrozenState frozen, TermIndex covered, SnapshotDirectory snapshots, LogPurger purge) {
        try {
            if (!space.allows(lastSize)) {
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

    private static void answer(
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
