package dev.kaptan.state.log;

import java.util.concurrent.CompletableFuture;

/**
 * An ordered, durable sequence of entries on which all members agree. An entry for which {@link
 * #append} has returned survives the crash of any minority of members, and of all members together.
 *
 * <p>Every implementation runs {@code ReplicatedLogContract}.
 *
 * @param <R> the state machine's result of applying an entry
 */
public interface ReplicatedLog<R> extends AutoCloseable {

    /**
     * Blocks until the entry is committed and applied by this member's machine, and returns what that answered. Throws {@link ReplicatedLogException}; the entry may then be applied or not.
     */
    R append(byte[] entry);

    /**
     * As {@link #append}, but returns at once. The future may complete on the thread that applies entries, so its continuations must be fast and must not block. Errors that are known at once may be thrown directly.
     * @return fails with {@link ReplicatedLogException}
     */
    CompletableFuture<R> submit(byte[] entry);

    /**
     * As {@link #append}, but only where this member leads: for what a leader decides from what it alone knows. Throws {@link ReplicatedLogException} with NO_LEADER elsewhere.
     */
    default R appendLeading(byte[] entry) {
        if (!status().isLeader()) {
            throw ReplicatedLogException.noLeader(null);
        }
        return append(entry);
    }

    /**
     * Asks the leader's machine for something that is not replicated. The answering member still led afterwards. Throws {@link ReplicatedLogException} where there is no leader.
     */
    byte[] askLeader(byte[] question);

    /**
     * Blocks until this member's machine has applied every entry that any member acknowledged before the call. Throws {@link ReplicatedLogException} where no quorum confirms that.
     */
    void barrier();

    /** As {@link #barrier}, but returns at once; the future ends as that of {@link #submit}. */
    CompletableFuture<Void> submitBarrier();

    /**
     * Writes a snapshot now and drops the entries that it covers. Throws {@link ReplicatedLogException} where none could be written.
     */
    void snapshot();

    LogStatus status();

    /** The leader's id, 0 if none is known; cheaply. */
    default long leader() {
        return status().leader();
    }

    /** False once it can take nothing more until it is opened again. */
    boolean works();

    /** The last entry that this member knows to be committed; the machine may be behind it. */
    default long committedIndex() {
        return status().appliedIndex();
    }

    Membership membership();

    default PeerTraffic peerTraffic() {
        return PeerTraffic.NONE;
    }

    /** Raft's current term, cheaply. */
    long term();

    /**
     * Whether {@link #barrier} returns at once, because no other member can acknowledge entries.
     */
    boolean alone();

    /** Stops; what was appended before is kept. */
    @Override
    void close();
}
