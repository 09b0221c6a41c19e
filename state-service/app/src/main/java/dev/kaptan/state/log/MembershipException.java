package dev.kaptan.state.log;

/** Thrown when a membership change is rejected. The membership is unchanged. */
public final class MembershipException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The cause of the rejection. Each has a corresponding etcd error. */
    public enum Reason {
        /** No member has the given ID. */
        NOT_FOUND,
        /** Another member already has the given peer URL. */
        PEER_URL_EXISTS,
        /** The peer URL is not of the form {@code http(s)://host:port}. */
        BAD_PEER_URL,
        /** The learner limit (one, as in etcd) has been reached. */
        TOO_MANY_LEARNERS,
        /** The member is already a voting member. */
        NOT_A_LEARNER,
        /** The learner lags too far behind to be promoted. */
        LEARNER_NOT_READY,
        /** The change would leave the running members without a quorum. */
        NOT_ENOUGH_STARTED,
        /** This member is not the leader. */
        NOT_LEADER,
        /** Leadership can be transferred only to a started voting member. */
        BAD_TRANSFEREE,
        /** The target member did not become leader in time; the current leader is unknown. */
        TRANSFER_TIMED_OUT,
        /** Another change is in progress, or Raft failed to commit the new configuration. */
        BUSY,
        /**
         * The storage engine does not support the operation; the message suggests an alternative.
         */
        UNSUPPORTED
    }

    private final Reason reason;

    public MembershipException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
