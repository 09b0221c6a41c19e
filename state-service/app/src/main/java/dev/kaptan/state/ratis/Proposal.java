package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/**
 * An entry that this member has proposed. The answer comes from this member's own machine,
 * whichever member leads, and is never serialized.
 *
 * @param callId distinguishes this member's proposals
 * @param leader the leader that was asked to append it
 * @param term this member's term at that time
 * @param deadline when the caller gives up
 * @param answer null if that leader has not appended it, so that it may be proposed again
 */
record Proposal<R>(
        long callId,
        RaftPeerId leader,
        long term,
        Deadline deadline,
        CompletableFuture<@Nullable ApplyResult<R>> answer) {

    /** {@code value} is null for the log's own entries. */
    record ApplyResult<R>(@Nullable R value) {}

    Proposal(long callId, RaftPeerId leader, long term, Deadline deadline) {
        this(callId, leader, term, deadline, new CompletableFuture<>());
    }

    void notTaken() {
        answer.complete(null);
    }

    void fail(ReplicatedLogException failure) {
        answer.completeExceptionally(failure);
    }

    /** Its leader is gone, and a later one's entries have come without it. */
    void lost() {
        fail(ReplicatedLogException.leaderLost());
    }
}
