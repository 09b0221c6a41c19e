package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.log.ReplicatedLogException;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Makes a linearizable read wait until this member has applied every entry that any member had
 * acknowledged before the read began.
 */
final class ReadBarrier {

    private static final byte[] NOTHING = {};

    /**
     * Longer than a leader may look for its majority. One that answers nothing at all has been
     * succeeded by then, and the next round asks its successor.
     */
    private static final Duration LEADERS_PATIENCE = ReadIndex.PATIENCE.plusMillis(500);

    private final RaftGroupView raft;
    private final LeaderClient link;
    private final AppliedIndexTracker progress;
    private final Executor executor;
    private final Runnable requireWorking;
    private final CoalescedCall<Long> readIndexAsLeader;
    private final CoalescedCall<Long> readIndexFromLeader;

    /**
     * @param executor for what has to wait
     * @param requireWorking throws where this member's log has stopped
     */
    ReadBarrier(
            RaftGroupView raft,
            PeerClient peers,
            LeaderClient link,
            AppliedIndexTracker progress,
            Executor executor,
            Runnable requireWorking) {
        this.raft = raft;
        this.link = link;
        this.progress = progress;
        this.executor = executor;
        this.requireWorking = requireWorking;
        this.readIndexAsLeader = CoalescedCall.ofAsync(new ReadIndex(raft, peers)::confirmed);
        this.readIndexFromLeader = CoalescedCall.ofAsync(this::askLeader);
    }

    /** The leader's own read index, also for followers that ask for it. */
    CoalescedCall<Long> readIndexAsLeader() {
        return readIndexAsLeader;
    }

    /** Blocks, and tries again until time is over. */
    void await(Deadline deadline) {
        if (raft.alone()) {
            progress.await(raft.committed(), deadline);
            return;
        }
        while (true) {
            requireWorking.run();
            try {
                long index = deadline.await(readIndex());
                progress.await(index, deadline);
                return;
            } catch (ReplicatedLogException e) {
                deadline.pauseOr(raft.why(e));
            }
        }
    }

    /** As {@link #await}, but takes a thread only where the first try is not enough. */
    CompletableFuture<Void> begin(Deadline deadline) {
        if (raft.alone()) {
            // Former members may have acknowledged entries that are not applied here yet.
            return reached(raft.committed(), deadline);
        }
        requireWorking.run();
        return readIndex()
                .handle((index, failure) ->
                        failure == null ? reached(index, deadline) : later(() -> await(deadline)))
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Void> reached(long index, Deadline deadline) {
        return progress.index() >= index
                ? CompletableFuture.completedFuture(null)
                : later(() -> progress.await(index, deadline));
    }

    private CompletableFuture<Void> later(Runnable wait) {
        return CompletableFuture.runAsync(wait, executor);
    }

    private CompletableFuture<Long> readIndex() {
        return raft.leads() ? readIndexAsLeader.join() : readIndexFromLeader.join();
    }

    private CompletableFuture<Long> askLeader() {
        var leader = raft.leader();
        return leader == null
                ? CompletableFuture.failedFuture(ReplicatedLogException.noLeader(null))
                : link.call(leader, PeerCall.READ_INDEX, NOTHING, LEADERS_PATIENCE)
                        .thenApply(answer -> PeerResponseCodec.read(answer).number());
    }
}
