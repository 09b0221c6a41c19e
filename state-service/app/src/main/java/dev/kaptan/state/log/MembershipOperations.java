package dev.kaptan.state.log;

/**
 * Changes the cluster membership. Any member accepts a change and forwards it to the leader, which
 * applies changes one at a time. When a method returns, this member's status shows the change. All
 * methods throw {@link MembershipException} if the change is not allowed and {@link
 * ReplicatedLogException} if there is no leader.
 */
public interface MembershipOperations {

    /**
     * Adds a member. It does not count towards the quorum until it has started and caught up, so a
     * member that never starts blocks no writes.
     *
     * @param peerUrl its peer URL, {@code http://host:port}
     * @param learner whether it stays non-voting until promoted
     * @return the member with its new ID
     */
    LogStatus.Member add(String peerUrl, boolean learner);

    /** Promotes a learner that has caught up to a voting member. */
    void promote(long id);

    /** Removes a member permanently. It stops serving when it learns of its removal. */
    void remove(long id);

    /** Changes a member's peer URL. */
    void updatePeerUrl(long id, String peerUrl);

    /**
     * Transfers leadership to the given voting member and blocks until it has taken over. Only the
     * current leader accepts this call.
     */
    void transferLeadership(long id);

    /** Returns an implementation that rejects every membership change. */
    static MembershipOperations fixed() {
        return FixedMembership.INSTANCE;
    }
}
