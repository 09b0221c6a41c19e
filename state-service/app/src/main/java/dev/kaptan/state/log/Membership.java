package dev.kaptan.state.log;

/**
 * Changes the members. Every member accepts changes and forwards them to the leader, which makes one at a time. This member's status shows a completed change. All methods throw {@link MembershipException} for forbidden changes and {@link ReplicatedLogException} where there is no leader.
 */
public interface Membership {

    /**
     * Announces a member. It counts for no majority until it has started and caught up, so a member
     * that never starts blocks no writes.
     *
     * @param peerUrl where its peers will reach it, {@code http://host:port}
     * @param learner whether it stays without a vote until it is promoted
     * @return the member with its new id
     */
    LogStatus.Member add(String peerUrl, boolean learner);

    /** Gives a learner that has caught up a vote. */
    void promote(long id);

    /** Takes a member out for ever; it stops serving when it learns of that. */
    void remove(long id);

    /** Tells where a member is reached from now on. */
    void updatePeerUrl(long id, String peerUrl);

    /** Blocks until the voting member leads; only the leader does so. */
    void transferLeadership(long id);

    /** The membership of a log that has one member for ever. */
    static Membership fixed() {
        return FixedMembership.INSTANCE;
    }
}
