package dev.kaptan.state.ratis;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Sends calls to the leader, which may be this member. */
final class LeaderClient {

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final PeerCallService.CallHandler localHandler;

    /** Creates a client. {@code localHandler} handles calls while this member is the leader. */
    LeaderClient(RaftGroupView raft, PeerClient peers, PeerCallService.CallHandler localHandler) {
        this.raft = raft;
        this.peers = peers;
        this.localHandler = localHandler;
    }

    /** Sends an idempotent call and retries until the leader responds or the deadline passes. */
    BytesReader callWithRetry(PeerCallType call, byte[] content, Deadline deadline) {
        return callWithRetry(call, content, deadline, e -> true);
    }

    /** Sends a non-idempotent call. Retries only if the call is known not to have been executed. */
    BytesReader callAtMostOnce(PeerCallType call, byte[] content, Deadline deadline) {
        return callWithRetry(
                call,
                content,
                deadline,
                e -> e.reason() == ReplicatedLogException.Reason.NO_LEADER);
    }

    /**
     * Sends one call without retrying. The future fails with {@link ReplicatedLogException} if the
     * leader certainly did not receive the call, and with another exception if it may have.
     */
    CompletableFuture<byte[]> call(
            RaftPeerId leader, PeerCallType call, byte[] content, Duration timeout) {
        if (leader.equals(raft.self())) {
            return localHandler
                    .handle(call, content)
                    .thenApply(PeerResponseCodec::encodeSuccess)
                    .toCompletableFuture();
        }
        var address = raft.addressOf(leader);
        return address == null || !peers.isConnected(address)
                ? CompletableFuture.failedFuture(ReplicatedLogException.noLeader(null))
                : peers.call(address, call, content, timeout);
    }

    private BytesReader callWithRetry(
            PeerCallType call,
            byte[] content,
            Deadline deadline,
            Predicate<ReplicatedLogException> retryable) {
        while (true) {
            try {
                return attempt(call, content, deadline);
            } catch (ReplicatedLogException e) {
                if (!retryable.test(e)) {
                    throw e;
                }
                RaftCalls.pauseOrThrow(deadline, raft.preferNoLeader(e));
            }
        }
    }

    private BytesReader attempt(PeerCallType call, byte[] content, Deadline deadline) {
        @Nullable RaftPeerId leader = raft.leader();
        if (leader == null) {
            throw ReplicatedLogException.noLeader(null);
        }
        var timeout = RaftCalls.timeout(deadline);
        return PeerResponseCodec.read(
                RaftCalls.await(deadline, call(leader, call, content, timeout)));
    }
}
