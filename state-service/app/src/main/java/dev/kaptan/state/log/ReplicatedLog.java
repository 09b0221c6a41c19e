package dev.kaptan.state.log;

import java.util.concurrent.CompletableFuture;

/**
 * An ordered, durable sequence of entries on which all members agree. Once {@link #append} returns,
 * the entry survives the loss of a minority of members and a simultaneous crash of all.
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
     * Like {@link #append}, but returns immediately. The future may complete on the apply thread,
     * so its continuations must be fast and must not block. Errors detected up front may be thrown
     * directly.
     *
     * @return a future that fails with {@link ReplicatedLogException}
     */
    CompletableFuture<R> submit(byte[] entry);

    /**
     * Like {@link #append}, but only on the leader. Used for decisions based on leader-only state.
     * Throws {@link ReplicatedLogException} with NO_LEADER on other members.
     */
    default R appendAsLeader(byte[] entry) {
        if (!status().isLeader()) {
            throw ReplicatedLogException.noLeader(null);
        }
        return append(entry);
    }

    /**
     * Queries non-replicated state on the leader, which confirms its leadership before it responds.
     * Throws {@link ReplicatedLogException} if there is no leader.
     */
    byte[] queryLeader(byte[] request);

    /**
     * Blocks until this member's state machine has applied every entry that any member acknowledged
     * before the call. Throws {@link ReplicatedLogException} if no quorum confirms this.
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

    /** Returns false once the log cannot accept entries until it is reopened. */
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
     * Returns whether no other member can acknowledge entries, so that {@link #barrier} returns
     * immediately.
     */
    boolean isSingleMember();

    /** Stops the log. Entries already appended are kept. */
    @Override
    void close();
}
