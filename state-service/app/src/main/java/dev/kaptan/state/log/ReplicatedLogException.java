package dev.kaptan.state.log;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation on the replicated log fails. */
public final class ReplicatedLogException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * The cause of the failure, which tells the caller whether the entry may have been appended.
     */
    public enum Reason {
        /** There is no leader; nothing was appended. */
        NO_LEADER,
        /** The request timed out; the entry may still be committed. */
        TIMEOUT,
        /** The leader was lost while the entry was in flight; it may or may not be committed. */
        LEADER_LOST,
        /** This member or the leader is low on disk space; nothing was appended. */
        NO_SPACE,
        /** This member is stopping or its disk failed. */
        STOPPED
    }

    private final Reason reason;

    private ReplicatedLogException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public static ReplicatedLogException noLeader(@Nullable Throwable cause) {
        return new ReplicatedLogException(Reason.NO_LEADER, "no leader is elected", cause);
    }

    public static ReplicatedLogException timeout(@Nullable Throwable cause) {
        return new ReplicatedLogException(Reason.TIMEOUT, "the log request timed out", cause);
    }

    public static ReplicatedLogException leaderLost() {
        return new ReplicatedLogException(
                Reason.LEADER_LOST, "the leader was lost while the entry was in flight", null);
    }

    public static ReplicatedLogException noSpace() {
        return new ReplicatedLogException(Reason.NO_SPACE, "not enough free disk space", null);
    }

    /** Reports that a snapshot could not be written. The log still accepts entries. */
    public static ReplicatedLogException notWritten(Throwable cause) {
        return new ReplicatedLogException(Reason.STOPPED, "nothing was written: " + cause, cause);
    }

    /** Reports that a snapshot was written but the entries that it covers could not be purged. */
    public static ReplicatedLogException notPurged(Throwable cause) {
        return new ReplicatedLogException(
                Reason.STOPPED, "it was written, but no entries were dropped: " + cause, cause);
    }

    public static ReplicatedLogException stopped(Throwable cause) {
        return new ReplicatedLogException(
                Reason.STOPPED, "the log has stopped: " + cause.getMessage(), cause);
    }

    public Reason reason() {
        return reason;
    }
}
