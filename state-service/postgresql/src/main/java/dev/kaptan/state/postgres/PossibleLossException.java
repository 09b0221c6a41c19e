package dev.kaptan.state.postgres;

import org.springframework.dao.TransientDataAccessException;

/** Thrown when the database may lack commits that clients have seen. */
final class PossibleLossException extends TransientDataAccessException {
    private static final long serialVersionUID = 1L;

    private final long lostRevision;

    private PossibleLossException(String message, long lostRevision) {
        super(message);
        this.lostRevision = lostRevision;
    }

    static PossibleLossException otherServer() {
        return new PossibleLossException("the server is a standby, or has not been checked", 0);
    }

    static PossibleLossException lost(long revision) {
        return new PossibleLossException("the database has lost revision " + revision, revision);
    }

    /** Returns a revision that this instance has applied and the database lacks, or 0. */
    long lostRevision() {
        return lostRevision;
    }
}
