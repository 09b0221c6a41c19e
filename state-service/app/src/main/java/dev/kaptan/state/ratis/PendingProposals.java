package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the log entries that this member has proposed and not yet applied. Ratis stores a proposer
 * ID and a call ID in every entry, so a member recognizes its own entries when it applies them.
 */
final class PendingProposals<R> {

    private final ClientId proposer = ClientId.randomId();
    private final ByteString proposerBytes = proposer.toByteString();
    private final AtomicLong calls = new AtomicLong();
    private final Map<Long, Proposal<R>> pending = new ConcurrentHashMap<>();
    private final AtomicBoolean expiryScheduled = new AtomicBoolean();
    private final Executor delayedExecutor;
    private volatile boolean closed;

    /**
     * Creates an empty set of proposals.
     *
     * @param delayedExecutor runs one scan for expired proposals after a delay, which is cheaper
     *     than a timer per proposal
     */
    PendingProposals(Executor delayedExecutor) {
        this.delayedExecutor = delayedExecutor;
    }

    ClientId proposer() {
        return proposer;
    }

    /** Registers a proposal. If it gets no result, it fails shortly after its deadline. */
    Proposal<R> register(RaftPeerId leader, long term, Deadline deadline) {
        var proposal = new Proposal<R>(calls.incrementAndGet(), leader, term, deadline);
        pending.put(proposal.callId(), proposal);
        proposal.result().whenComplete((response, failure) -> pending.remove(proposal.callId()));
        scheduleExpiry();
        if (closed) {
            proposal.fail(stopped());
        }
        return proposal;
    }

    /** Fails all pending proposals, because no more entries will be applied. */
    void close() {
        closed = true;
        pending.values().forEach(each -> each.fail(stopped()));
    }

    /** Completes the proposal of an applied entry if this member proposed it. */
    void onApplied(ByteString by, long callId, Proposal.ApplyResult<R> response) {
        if (by.equals(proposerBytes)) {
            var proposal = pending.get(callId);
            if (proposal != null) {
                proposal.result().complete(response);
            }
        }
    }

    /**
     * Fails the proposals that were sent to earlier leaders. Call this when the first entry of a
     * new term is applied: any of them that was committed has been applied by then (Raft section
     * 5.4).
     */
    void onNewTerm(long term, @Nullable RaftPeerId leader) {
        for (var proposal : pending.values()) {
            if (proposal.term() < term && !proposal.leader().equals(leader)) {
                proposal.failWithLeaderLost();
            }
        }
    }

    private void scheduleExpiry() {
        if (expiryScheduled.compareAndSet(false, true)) {
            delayedExecutor.execute(this::expire);
        }
    }

    private void expire() {
        expiryScheduled.set(false);
        for (var proposal : pending.values()) {
            if (proposal.deadline().isExpired()) {
                proposal.fail(ReplicatedLogException.timeout(null));
            }
        }
        if (!pending.isEmpty()) {
            scheduleExpiry();
        }
    }

    private static ReplicatedLogException stopped() {
        return ReplicatedLogException.stopped(new IOException("it is shutting down"));
    }
}
