package dev.kaptan.state.ratis;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks, on the leader, the log indexes that followers' clients are waiting for, because of either
 * a forwarded write or a linearizable read.
 */
final class FollowerWaitTracker {

    private final AtomicInteger proposals = new AtomicInteger();
    private final AtomicLong awaitedIndex = new AtomicLong(-1);
    private final List<CommitNotifyingAppender> notifiers = new CopyOnWriteArrayList<>();

    void add(CommitNotifyingAppender notifier) {
        notifiers.add(notifier);
    }

    void remove(CommitNotifyingAppender notifier) {
        notifiers.remove(notifier);
    }

    /**
     * Runs a write that a follower forwarded, and counts that follower as waiting meanwhile.
     *
     * @param proposal starts the write
     * @param committed supplies the commit index when the write completes
     */
    <T> CompletionStage<T> trackProposal(
            Supplier<CompletionStage<T>> proposal, LongSupplier committed) {
        proposals.incrementAndGet();
        return proposal.get()
                .whenComplete((outcome, failure) -> {
                    raiseAwaitedIndex(committed.getAsLong());
                    proposals.decrementAndGet();
                });
    }

    /** Records that a read on a follower is waiting for the given log index. */
    void trackRead(long index) {
        raiseAwaitedIndex(index);
        for (var notifier : notifiers) {
            if (notifier.notifiedCommit() < index) {
                notifier.notifyLogAppender();
            }
        }
    }

    /** Returns whether a follower's client may be waiting for entries after this index. */
    boolean hasWaitersBeyond(long index) {
        return proposals.get() > 0 || awaitedIndex.get() > index;
    }

    private void raiseAwaitedIndex(long index) {
        awaitedIndex.accumulateAndGet(index, Math::max);
    }
}
