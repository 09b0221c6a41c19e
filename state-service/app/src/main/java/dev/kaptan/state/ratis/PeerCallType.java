package dev.kaptan.state.ratis;

/**
 * The calls between members other than Raft's own messages. The ordinals are part of the wire
 * protocol.
 */
enum PeerCallType {
    /** Asks the leader to append an entry. */
    PROPOSE,
    /** Asks the leader for the index that a linearizable read must wait for. */
    READ_INDEX,
    /** Asks a member for its current term. */
    TERM,
    /** Queries the leader's state machine. */
    QUERY,
    /** Asks a peer for its member list. */
    MEMBERS,
    /**
     * Asks any member to let the newly started sender join. That member sends {@link #ADMIT} to the
     * leader.
     */
    JOIN,
    /** Asks the leader to add a newly started member to the Raft configuration. */
    ADMIT,
    /** Asks the leader to change the membership. */
    CHANGE,
    /** Tells the leader that its entries do not fit on the sender's disk. */
    DISK_FULL;

    /** Returns whether handling the call never blocks. */
    boolean isNonBlocking() {
        return switch (this) {
            case PROPOSE, READ_INDEX, TERM, DISK_FULL -> true;
            case QUERY, MEMBERS, JOIN, ADMIT, CHANGE -> false;
        };
    }
}
