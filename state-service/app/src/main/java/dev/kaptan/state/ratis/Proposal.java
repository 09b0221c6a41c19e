package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;

/**
 * A log entry that this member has proposed. Its result comes from this member's own state machine,
 * so it is never sent over the network.
 *
 * @param callId identifies the proposal within this member
 * @param leader the leader that was asked to append it
 * @param term this member's term when it made the proposal
 * @param deadline when the caller times out
 * @param result completes with null if that leader did not append the entry, so that it may be
 *     proposed again
 */
record Proposal<R>(
        long callId,
        RaftPeerId leader,
        long term,
        Deadline deadline,
        CompletableFuture<@Nullable ApplyResult<R>> result) {

    /** The result of applying an entry. {@code value} is null for a {@link MemberRoster} update. */
    record ApplyResult<R>(@Nullable R value) {}

    Proposal(long callId, RaftPeerId leader, long term, Deadline deadline) {
        this(callId, leader, term, deadline, new CompletableFuture<>());
    }

    void notAppended() {
        result.complete(null);
    }

    void fail(ReplicatedLogException failure) {
        result.completeExceptionally(failure);
    }

    /** Fails the proposal because the leader changed before the entry was committed. */
    void failWithLeaderLost() {
        fail(ReplicatedLogException.leaderLost());
    }
}
