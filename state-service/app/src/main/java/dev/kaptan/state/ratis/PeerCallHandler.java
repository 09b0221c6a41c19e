package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.CoalescedCall;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Handles peer calls from other members, and this member's own calls when it is the leader. */
final class PeerCallHandler implements PeerCallService.CallHandler {

    /**
     * How long to wait for a quorum to confirm the member list. Must be well below the timeout of
     * the member that requested the list.
     */
    private static final long CONFIRMATION_MILLIS = 500;

    private static final int PROPOSER_BYTES = 16;
    private static final int PROPOSAL_HEAD_BYTES = PROPOSER_BYTES + Long.BYTES;

    /** The components that the handler uses. */
    interface Dependencies {
        /** Returns whether this member's log can be written. */
        boolean isOperational();

        RaftGroupView raft();

        LocalRatisClient calls();

        ClusterDiskSpaceChecker diskSpace();

        CoalescedCall<Long> readIndexAsLeader();

        FollowerWaitTracker waiters();

        byte[] query(byte[] request);

        MemberList members();

        MembershipCoordinator changes();

        RatisMembership membership();

        /** Asks the leader to add a newly started member to the Raft configuration. */
        void forwardJoin(RaftPeerId newcomer);
    }

    private final Dependencies dependencies;

    PeerCallHandler(Dependencies dependencies) {
        this.dependencies = dependencies;
    }

    static byte[] proposal(ClientId proposer, long callId, byte[] entry) {
        return ByteBuffer.allocate(PROPOSAL_HEAD_BYTES + entry.length)
                .put(proposer.toByteString().toByteArray())
                .putLong(callId)
                .put(entry)
                .array();
    }

    @Override
    public CompletionStage<byte[]> handle(PeerCallType call, byte[] content) {
        return switch (call) {
            case PROPOSE -> propose(content);
            case READ_INDEX -> readIndex();
            case TERM -> completed(number(dependencies.raft().term()));
            case QUERY -> query(content);
            case MEMBERS -> members();
            case JOIN -> {
                dependencies.forwardJoin(peer(content));
                yield completed(new byte[0]);
            }
            case ADMIT -> {
                dependencies.changes().admit(peer(content));
                yield completed(new byte[0]);
            }
            case CHANGE -> completed(dependencies.membership().execute(content));
            case DISK_FULL -> {
                dependencies.diskSpace().onFollowerDiskFull(peer(content));
                yield completed(new byte[0]);
            }
        };
    }

    /**
     * Appends an entry that a member proposed. Empty entries skip the disk space check, because
     * they are used to trigger a snapshot, which frees space.
     */
    private CompletionStage<byte[]> propose(byte[] content) {
        if (!dependencies.isOperational()) {
            // This member's log has stopped. The sender can retry with the next leader.
            return completed(tag(AppendOutcome.NOT_APPENDED));
        }
        if (content.length > PROPOSAL_HEAD_BYTES) {
            dependencies.diskSpace().requireSpace();
        }
        var proposer = ClientId.valueOf(ByteString.copyFrom(content, 0, PROPOSER_BYTES));
        long callId = ByteBuffer.wrap(content).getLong(PROPOSER_BYTES);
        var entry =
                new ProposedEntry(Arrays.copyOfRange(content, PROPOSAL_HEAD_BYTES, content.length));
        return dependencies
                .waiters()
                .trackProposal(
                        () -> dependencies.calls().append(entry, proposer, callId),
                        dependencies.raft()::commitIndex)
                .thenApply(PeerCallHandler::tag);
    }

    private CompletionStage<byte[]> readIndex() {
        if (!dependencies.raft().isLeaderReady()) {
            throw ReplicatedLogException.noLeader(null);
        }
        return dependencies
                .readIndexAsLeader()
                .join()
                .thenApply(index -> {
                    dependencies.waiters().trackRead(index);
                    return number(index);
                });
    }

    /**
     * Runs a query, then confirms with a quorum that this member is still the leader. A new leader
     * resets all leases, so a deposed leader would report a wrong TTL.
     */
    private CompletionStage<byte[]> query(byte[] request) {
        if (!dependencies.raft().isLeaderReady()) {
            throw ReplicatedLogException.noLeader(null);
        }
        var response = dependencies.query(request);
        return dependencies.readIndexAsLeader().join().thenApply(index -> response);
    }

    /**
     * Returns the member list and whether a quorum confirmed it. An unconfirmed list is still
     * useful: it can tell a starting member that it must not join.
     */
    private CompletionStage<byte[]> members() {
        if (!dependencies.raft().isLeaderReady()) {
            return completed(members(false));
        }
        return dependencies
                .readIndexAsLeader()
                .join()
                .thenApply(_ -> true)
                .completeOnTimeout(false, CONFIRMATION_MILLIS, TimeUnit.MILLISECONDS)
                .handle((confirmed, failure) -> members(failure == null && confirmed));
    }

    private byte[] members(boolean current) {
        var out = new BytesWriter(256);
        dependencies.members().write(out, current);
        return out.toByteArray();
    }

    private static RaftPeerId peer(byte[] content) {
        return RaftPeerId.valueOf(new String(content, StandardCharsets.UTF_8));
    }

    private static byte[] tag(AppendOutcome outcome) {
        return new byte[] {(byte) outcome.ordinal()};
    }

    private static byte[] number(long number) {
        var out = new BytesWriter(10);
        out.number(number);
        return out.toByteArray();
    }

    private static CompletionStage<byte[]> completed(byte[] response) {
        return CompletableFuture.completedFuture(response);
    }
}
