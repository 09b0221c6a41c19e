package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Sends log entries to the leader. An entry's result is available once this member's own state
 * machine has applied it.
 */
final class Proposer<R> {

    private final RaftGroupView raft;
    private final LocalRatisClient client;
    private final LeaderClient leaderClient;
    private final PendingProposals<R> proposals;
    private final RatisStateMachineAdapter<R> adapter;
    private final Executor executor;

    Proposer(
            RaftGroupView raft,
            LocalRatisClient client,
            LeaderClient leaderClient,
            PendingProposals<R> proposals,
            RatisStateMachineAdapter<R> adapter,
            Executor executor) {
        this.raft = raft;
        this.client = client;
        this.leaderClient = leaderClient;
        this.proposals = proposals;
        this.adapter = adapter;
        this.executor = executor;
    }

    /**
     * Sends an entry to the leader and blocks until it is applied. Returns null if the leader did
     * not append it, in which case it may be proposed again.
     */
    Proposal.@Nullable ApplyResult<R> append(byte[] entry, RaftPeerId leader, Deadline deadline) {
        return RaftCalls.await(deadline, submit(entry, leader, deadline));
    }

    /** Like {@link #append}, but returns a future immediately. */
    CompletableFuture<Proposal.@Nullable ApplyResult<R>> submit(
            byte[] entry, RaftPeerId leader, Deadline deadline) {
        var proposal = proposals.register(leader, raft.term(), deadline);
        sendTo(leader, proposal, entry, deadline)
                .whenComplete((outcome, rejection) -> {
                    if (rejection == null) {
                        handleOutcome(proposal, outcome);
                    } else {
                        proposal.fail(toLogException(rejection));
                    }
                });
        return proposal.result();
    }

    /** Converts the leader's rejection to a {@link ReplicatedLogException}. */
    private static ReplicatedLogException toLogException(Throwable failure) {
        var cause = Futures.cause(failure);
        return cause instanceof ReplicatedLogException ours
                ? ours
                : ReplicatedLogException.timeout(cause);
    }

    private void handleOutcome(Proposal<R> proposal, AppendOutcome outcome) {
        switch (outcome) {
            // A committed proposal completes later, when this member applies the entry.
            case COMMITTED -> {}
            case NOT_APPENDED -> proposal.notAppended();
            case OPEN -> executor.execute(() -> awaitUncertainOutcome(proposal));
            case STOPPED ->
                    proposal.fail(
                            ReplicatedLogException.stopped(new IOException("it is shutting down")));
        }
    }

    private CompletableFuture<AppendOutcome> sendTo(
            RaftPeerId leader, Proposal<R> proposal, byte[] entry, Deadline deadline) {
        if (leader.equals(raft.self())) {
            return client.append(new ProposedEntry(entry), proposals.proposer(), proposal.callId());
        }
        var content = PeerCallHandler.proposal(proposals.proposer(), proposal.callId(), entry);
        return leaderClient
                .call(leader, PeerCallType.PROPOSE, content, RaftCalls.timeout(deadline))
                .handle(Proposer::outcome);
    }

    private static AppendOutcome outcome(byte @Nullable [] response, @Nullable Throwable failure) {
        if (failure instanceof ReplicatedLogException) {
            return AppendOutcome.NOT_APPENDED;
        }
        return response == null
                ? AppendOutcome.OPEN
                : AppendOutcome.values()[PeerResponseCodec.read(response).tag()];
    }

    /**
     * Waits for a proposal that may or may not be in the log. Fails it when its deadline passes or
     * an entry of a later term is applied.
     */
    private void awaitUncertainOutcome(Proposal<R> proposal) {
        try {
            while (!proposal.result().isDone()) {
                if (adapter.appliedTerm() > proposal.term()) {
                    proposal.failWithLeaderLost();
                } else {
                    RaftCalls.pauseOrThrow(
                            proposal.deadline(), ReplicatedLogException.timeout(null));
                }
            }
        } catch (ReplicatedLogException e) {
            proposal.fail(e);
        }
    }
}
