package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Sends entries to the leader. The result comes from this member's own state machine, when that
 * applies the entry.
 */
final class Proposer<R> {

    private final RaftGroupView raft;
    private final LocalRatisClient calls;
    private final LeaderClient link;
    private final PendingProposals<R> proposals;
    private final RatisStateMachineAdapter<R> adapter;
    private final Executor executor;

    /**
     * @param executor for what has to wait
     */
    Proposer(
            RaftGroupView raft,
            LocalRatisClient calls,
            LeaderClient link,
            PendingProposals<R> proposals,
            RatisStateMachineAdapter<R> adapter,
            Executor executor) {
        this.raft = raft;
        this.calls = calls;
        this.link = link;
        this.proposals = proposals;
        this.adapter = adapter;
        this.executor = executor;
    }

    /** Blocks; null where that leader has not taken it, so that it may be proposed again. */
    Proposal.@Nullable ApplyResult<R> append(byte[] entry, RaftPeerId leader, Deadline deadline) {
        return deadline.await(submit(entry, leader, deadline));
    }

    /** Ends with null where that leader has not taken it, so that it may be proposed again. */
    CompletableFuture<Proposal.@Nullable ApplyResult<R>> submit(
            byte[] entry, RaftPeerId leader, Deadline deadline) {
        var proposal = proposals.open(leader, raft.term(), deadline);
        handTo(leader, proposal, entry, deadline)
                .whenComplete((outcome, refusal) -> {
                    if (refusal == null) {
                        follow(proposal, outcome);
                    } else {
                        proposal.fail(refusal(refusal));
                    }
                });
        return proposal.answer();
    }

    /** What the leader answered instead of taking it. */
    private static ReplicatedLogException refusal(Throwable failure) {
        var cause = Futures.cause(failure);
        return cause instanceof ReplicatedLogException ours ? ours : ReplicatedLogException.timeout(cause);
    }

    private void follow(Proposal<R> proposal, AppendOutcome outcome) {
        switch (outcome) {
            // This member's own machine has the answer, or will.
            case COMMITTED -> {}
            case NOT_APPENDED -> proposal.notTaken();
            case OPEN -> executor.execute(() -> followOpen(proposal));
            case STOPPED -> proposal.fail(ReplicatedLogException.stopped(new IOException("it is closing")));
        }
    }

    private CompletableFuture<AppendOutcome> handTo(
            RaftPeerId leader, Proposal<R> proposal, byte[] entry, Deadline deadline) {
        if (leader.equals(raft.self())) {
            return calls.append(new ProposedEntry(entry), proposals.proposer(), proposal.callId());
        }
        var content = PeerCallHandler.proposal(proposals.proposer(), proposal.callId(), entry);
        return link.call(
                        leader, PeerCall.PROPOSE, content, Duration.ofMillis(deadline.millisLeft()))
                .handle(Proposer::outcome);
    }

    private static AppendOutcome outcome(byte @Nullable [] answer, @Nullable Throwable failure) {
        if (failure instanceof ReplicatedLogException) {
            return AppendOutcome.NOT_APPENDED;
        }
        return answer == null
                ? AppendOutcome.OPEN
                : AppendOutcome.values()[PeerResponseCodec.read(answer).tag()];
    }

    /** Whether it comes shows at the latest with the first entry of a later leader. */
    private void followOpen(Proposal<R> proposal) {
        try {
            while (!proposal.answer().isDone()) {
                if (adapter.appliedTerm() > proposal.term()) {
                    proposal.lost();
                } else {
                    proposal.deadline().pauseOr(ReplicatedLogException.timeout(null));
                }
            }
        } catch (ReplicatedLogException e) {
            proposal.fail(e);
        }
    }
}
