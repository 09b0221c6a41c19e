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

/** This member's answers to the others, and to itself where it leads. */
final class PeerCallHandler implements PeerService.CallHandler {

    /** Well below what a member that starts waits for an answer. */
    private static final long CONFIRMATION_MILLIS = 500;

    private static final int PROPOSER_BYTES = 16;
    private static final int PROPOSAL_HEAD_BYTES = PROPOSER_BYTES + Long.BYTES;

    /** What the answers come from. */
    interface Dependencies {
        /** Whether this member's log can be written. */
        boolean works();

        RaftGroupView raft();

        LocalRatisClient calls();

        ClusterDiskSpace room();

        CoalescedCall<Long> readIndexAsLeader();

        RemoteWaiters waiters();

        byte[] ask(byte[] question);

        MemberList members();

        MembershipCoordinator changes();

        RatisMembership membership();

        /** Asks the leader to admit a member. */
        void passOn(RaftPeerId newcomer);
    }

    private final Dependencies parts;

    PeerCallHandler(Dependencies parts) {
        this.parts = parts;
    }

    static byte[] proposal(ClientId proposer, long callId, byte[] entry) {
        return ByteBuffer.allocate(PROPOSAL_HEAD_BYTES + entry.length)
                .put(proposer.toByteString().toByteArray())
                .putLong(callId)
                .put(entry)
                .array();
    }

    @Override
    public CompletionStage<byte[]> answer(PeerCall call, byte[] content) {
        return switch (call) {
            case PROPOSE -> propose(content);
            case READ_INDEX -> readIndex();
            case TERM -> given(number(parts.raft().term()));
            case ASK -> ask(content);
            case MEMBERS -> members();
            case JOIN -> {
                parts.passOn(peer(content));
                yield given(new byte[0]);
            }
            case ADMIT -> {
                parts.changes().admit(peer(content));
                yield given(new byte[0]);
            }
            case CHANGE -> given(parts.membership().execute(content));
            case NO_ROOM -> {
                parts.room().waitsAt(peer(content));
                yield given(new byte[0]);
            }
        };
    }

    /** An empty entry is for a snapshot, which makes room. */
    private CompletionStage<byte[]> propose(byte[] content) {
        if (!parts.works()) {
            // The next leader may have room.
            return given(tag(AppendOutcome.NOT_APPENDED));
        }
        if (content.length > PROPOSAL_HEAD_BYTES) {
            parts.room().require();
        }
        var proposer = ClientId.valueOf(ByteString.copyFrom(content, 0, PROPOSER_BYTES));
        long callId = ByteBuffer.wrap(content).getLong(PROPOSER_BYTES);
        var entry = new ProposedEntry(Arrays.copyOfRange(content, PROPOSAL_HEAD_BYTES, content.length));
        return parts.waiters()
                .proposal(
                        () -> parts.calls().append(entry, proposer, callId),
                        parts.raft()::committed)
                .thenApply(PeerCallHandler::tag);
    }

    private CompletionStage<byte[]> readIndex() {
        if (!parts.raft().leads()) {
            throw ReplicatedLogException.noLeader(null);
        }
        return parts.readIndexAsLeader()
                .join()
                .thenApply(index -> {
                    parts.waiters().read(index);
                    return number(index);
                });
    }

    /**
     * The answer may be a promise, such as a lease's remaining time. It is valid only if no other
     * leader was elected meanwhile, which would have restarted the lease.
     */
    private CompletionStage<byte[]> ask(byte[] question) {
        if (!parts.raft().leads()) {
            throw ReplicatedLogException.noLeader(null);
        }
        var answer = parts.ask(question);
        return parts.readIndexAsLeader().join().thenApply(index -> answer);
    }

    /**
     * Marks the list as current if a majority confirms this leader. Callers get the list in any
     * case, because it may tell them that they are refused.
     */
    private CompletionStage<byte[]> members() {
        if (!parts.raft().leads()) {
            return given(members(false));
        }
        return parts.readIndexAsLeader()
                .join()
                .thenApply(_ -> true)
                .completeOnTimeout(false, CONFIRMATION_MILLIS, TimeUnit.MILLISECONDS)
                .handle((confirmed, failure) -> members(failure == null && confirmed));
    }

    private byte[] members(boolean current) {
        var out = new BytesWriter(256);
        parts.members().write(out, current);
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

    private static CompletionStage<byte[]> given(byte[] answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
