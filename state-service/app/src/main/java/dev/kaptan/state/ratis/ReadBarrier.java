package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Makes a linearizable read wait until this member has applied every entry that any member had
 * acknowledged before the read began.
 */
final class ReadBarrier {

    private static final byte[] EMPTY_PAYLOAD = {};

    /**
     * The timeout for requesting a read index from the leader. It is slightly longer than the
     * leader's own timeout for confirming the index with a quorum.
     */
    private static final Duration LEADER_CALL_TIMEOUT = ReadIndexResolver.TIMEOUT.plusMillis(500);

    private static final Executor LEADER_CHECKS =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private final RaftGroupView raft;
    private final LeaderClient leaderClient;
    private final AppliedIndexTracker indexTracker;
    private final Executor executor;
    private final Runnable requireOperational;
    private final CoalescedCall<Long> readIndexAsLeader;
    private final CoalescedCall<Long> readIndexFromLeader;

    /**
     * Creates a barrier.
     *
     * @param executor runs blocking work
     * @param requireOperational throws if this member's log has stopped
     */
    ReadBarrier(
            RaftGroupView raft,
            PeerClient peers,
            LeaderClient leaderClient,
            AppliedIndexTracker indexTracker,
            Executor executor,
            Runnable requireOperational) {
        this.raft = raft;
        this.leaderClient = leaderClient;
        this.indexTracker = indexTracker;
        this.executor = executor;
        this.requireOperational = requireOperational;
        this.readIndexAsLeader = CoalescedCall.ofAsync(new ReadIndexResolver(raft, peers)::confirm);
        this.readIndexFromLeader = CoalescedCall.ofAsync(this::requestReadIndex);
    }

    /**
     * Returns the call that determines the read index while this member is the leader. Concurrent
     * local and follower reads share it.
     */
    CoalescedCall<Long> readIndexAsLeader() {
        return readIndexAsLeader;
    }

    /**
     * Blocks until this member has applied every acknowledged entry. Retries until the deadline.
     */
    void await(Deadline deadline) {
        if (raft.isSingleMember()) {
            indexTracker.await(raft.commitIndex(), deadline);
            return;
        }
        while (true) {
            requireOperational.run();
            try {
                long index = RaftCalls.await(deadline, readIndex());
                indexTracker.await(index, deadline);
                return;
            } catch (ReplicatedLogException e) {
                RaftCalls.pauseOrThrow(deadline, raft.preferNoLeader(e));
            }
        }
    }

    /** Like {@link #await}, but asynchronous. Occupies a thread only if it must wait or retry. */
    CompletableFuture<Void> awaitAsync(Deadline deadline) {
        if (raft.isSingleMember()) {
            // Even a single member must wait: removed members may have acknowledged entries that it
            // has not applied yet.
            return whenApplied(raft.commitIndex(), deadline);
        }
        requireOperational.run();
        return readIndex()
                .handle((index, failure) ->
                        failure == null
                                ? whenApplied(index, deadline)
                                : runAsync(() -> await(deadline)))
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Void> whenApplied(long index, Deadline deadline) {
        return indexTracker.index() >= index
                ? CompletableFuture.completedFuture(null)
                : runAsync(() -> indexTracker.await(index, deadline));
    }

    private CompletableFuture<Void> runAsync(Runnable wait) {
        return CompletableFuture.runAsync(wait, executor);
    }

    private CompletableFuture<Long> readIndex() {
        return raft.isLeaderReady() ? readIndexAsLeader.join() : readIndexFromLeader.join();
    }

    private CompletableFuture<Long> requestReadIndex() {
        var leader = raft.leader();
        if (leader == null) {
            return CompletableFuture.failedFuture(ReplicatedLogException.noLeader(null));
        }
        var index =
                leaderClient
                        .call(leader, PeerCallType.READ_INDEX, EMPTY_PAYLOAD, LEADER_CALL_TIMEOUT)
                        .thenApply(response -> PeerResponseCodec.read(response).number());
        failOnLeaderChange(index, leader);
        return index;
    }

    /**
     * All reads wait behind this call, which a lost host would leave pending until it times out.
     */
    private void failOnLeaderChange(CompletableFuture<Long> index, RaftPeerId leader) {
        LEADER_CHECKS.execute(() -> {
            if (index.isDone()) {
                return;
            }
            if (leader.equals(raft.leader())) {
                failOnLeaderChange(index, leader);
            } else {
                executor.execute(
                        () -> index.completeExceptionally(ReplicatedLogException.noLeader(null)));
            }
        });
    }
}
