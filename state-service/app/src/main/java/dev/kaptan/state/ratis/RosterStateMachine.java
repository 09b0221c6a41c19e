package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.ReplicatedStateMachine;

import org.apache.ratis.protocol.RaftPeerId;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Wraps the store's state machine to also replicate the {@link MemberRoster}. Roster updates are
 * log entries that the store never sees, and each snapshot starts with the roster. Snapshots from
 * early versions have no roster.
 */
final class RosterStateMachine<R> implements ReplicatedStateMachine<Proposal.ApplyResult<R>> {

    /** The first byte of a log entry that updates the roster. No store command starts with it. */
    private static final int INTERNAL_TAG = 0x7f;

    private static final int PUT = 1;
    private static final int REMOVE = 2;

    private static final byte[] MAGIC = "KAPTANR1".getBytes(StandardCharsets.US_ASCII);

    private final ReplicatedStateMachine<R> stateMachine;
    private volatile MemberRoster roster = MemberRoster.EMPTY;

    RosterStateMachine(ReplicatedStateMachine<R> stateMachine) {
        this.stateMachine = stateMachine;
    }

    MemberRoster roster() {
        return roster;
    }

    static byte[] put(RaftPeerId peer, MemberRoster.RosterEntry entry) {
        var out = internalEntry(PUT, peer);
        MemberRoster.write(out, entry);
        return out.toByteArray();
    }

    static byte[] remove(RaftPeerId peer) {
        return internalEntry(REMOVE, peer).toByteArray();
    }

    /** Applies an entry. For a roster update, the result's value is null. */
    @Override
    public Proposal.ApplyResult<R> apply(byte[] entry) {
        if (entry.length == 0 || entry[0] != INTERNAL_TAG) {
            return new Proposal.ApplyResult<>(stateMachine.apply(entry));
        }
        var in = new BytesReader(entry);
        in.tag();
        int kind = in.tag();
        var peer = RaftPeerId.valueOf(in.text());
        roster = kind == PUT ? roster.with(peer, MemberRoster.readEntry(in)) : roster.without(peer);
        return new Proposal.ApplyResult<>(null);
    }

    @Override
    public FrozenState freeze() {
        var users = stateMachine.freeze();
        var out = new BytesWriter(256);
        roster.write(out);
        var head = out.toByteArray();
        return target -> {
            var data = new DataOutputStream(target);
            data.write(MAGIC);
            data.writeInt(head.length);
            data.write(head);
            data.flush();
            users.writeTo(target);
        };
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
        var in = new PushbackInputStream(snapshot, MAGIC.length);
        var begin = in.readNBytes(MAGIC.length);
        if (Arrays.equals(begin, MAGIC)) {
            var data = new DataInputStream(in);
            roster = MemberRoster.read(new BytesReader(data.readNBytes(data.readInt())));
        } else {
            in.unread(begin);
            roster = MemberRoster.EMPTY;
        }
        stateMachine.restore(in);
    }

    @Override
    public void onLeadershipChange(boolean leads) {
        stateMachine.onLeadershipChange(leads);
    }

    @Override
    public byte[] query(byte[] request) {
        return stateMachine.query(request);
    }

    private static BytesWriter internalEntry(int kind, RaftPeerId peer) {
        var out = new BytesWriter(64);
        out.tag(INTERNAL_TAG);
        out.tag(kind);
        out.text(peer.toString());
        return out;
    }
}
