package dev.kaptan.state.log;

import java.util.concurrent.CompletableFuture;

/**
 * An ordered, durable sequence of entries on which all members agree. Once {@link #append} returns,
 * the entry survives even if all members crash at once or a minority is lost for good.
 *
 * <p>Every implementation must pass {@code ReplicatedLogContract}.
 *
 * @param <R> the state machine's result of applying an entry
 */
public interface ReplicatedLog<R> extends AutoCloseable {

    /**
     * Blocks until the entry is committed and applied to this member's state machine, and returns
     * the result.
     *
     * @throws ReplicatedLogException if the append fails; the entry may or may not be applied
     */
    R append(byte[] entry);

    /**
     * Like {@link #append}, but returns a future immediately. The future may complete on the thread
     * that applies entries, so its callbacks must be fast and must not block. This method may also
     * throw {@link ReplicatedLogException} instead of failing the future.
     */
    CompletableFuture<R> submit(byte[] entry);

    /** Returns how many entries are worth submitting at once. Two keep a disk busy. */
    default int maxEntriesInFlight() {
        return 2;
    }

    /**
     * Like {@link #append}, but throws {@link ReplicatedLogException} with NO_LEADER unless this
     * member is the leader. Use it for decisions that only the leader can make, such as expiring a
     * lease.
     */
    default R appendAsLeader(byte[] entry) {
        if (!status().isLeader()) {
            throw ReplicatedLogException.noLeader(null);
        }
        return append(entry);
    }

    /**
     * Queries state that only the leader holds, such as lease deadlines. The leader confirms its
     * leadership before it responds. Throws {@link ReplicatedLogException} if there is no leader.
     */
    byte[] queryLeader(byte[] request);

    /**
     * Blocks until this member has applied every entry that any member acknowledged before the
     * call. Throws {@link ReplicatedLogException} if no quorum is reachable.
     */
    void barrier();

    /**
     * Like {@link #barrier}, but returns immediately. As with {@link #submit}, continuations must
     * not block.
     */
    CompletableFuture<Void> submitBarrier();

    /**
     * Writes a snapshot now and purges the entries that it covers. Throws {@link
     * ReplicatedLogException} if the snapshot cannot be written.
     */
    void snapshot();

    LogStatus status();

    /** Returns the leader's ID, or 0 if none is known. Cheap to call. */
    default long leader() {
        return status().leader();
    }

    /** Returns false if the log has failed or stopped and must be reopened to accept entries. */
    boolean isOperational();

    /**
     * Returns the last index that this member knows to be committed. The state machine may lag
     * behind it.
     */
    default long committedIndex() {
        return status().appliedIndex();
    }

    MembershipOperations membership();

    default PeerTrafficStats peerTraffic() {
        return PeerTrafficStats.NONE;
    }

    /** Returns the current Raft term. Cheap to call. */
    long term();

    /**
     * Returns whether this is the only member, in which case {@link #barrier} need not contact any
     * peer.
     */
    boolean isSingleMember();

    /** Stops the log. Entries already appended are kept. */
    @Override
    void close();
}
