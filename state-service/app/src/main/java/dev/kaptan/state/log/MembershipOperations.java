package dev.kaptan.state.log;

/**
 * Changes the cluster membership. Any member accepts a change and forwards it to the leader, which
 * applies one at a time. A completed change is visible in this member's status. All methods throw
 * {@link MembershipException} if the change is not allowed and {@link ReplicatedLogException} if
 * there is no leader.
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
     * Transfers leadership to a voting member and blocks until it is the leader. Only the leader
     * accepts this call.
     */
    void transferLeadership(long id);

    /** Returns the membership of a log that always has a single member. */
    static MembershipOperations fixed() {
        return FixedMembership.INSTANCE;
    }
}
