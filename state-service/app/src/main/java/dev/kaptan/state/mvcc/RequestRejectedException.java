package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthError;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store's state does not allow a command or read. The outcome is deterministic:
 * every member rejects it in the same way and changes nothing. Has no stack trace because it is an
 * expected outcome.
 */
public final class RequestRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The cause of the rejection. The gRPC layer maps each to etcd's status code and message. */
    public enum Reason {
        COMPACTED,
        FUTURE_REVISION,
        KEY_NOT_FOUND,
        LEASE_NOT_FOUND,
        LEASE_EXISTS,
        NO_SPACE,
        CORRUPT,
        /** An auth check failed; see {@link RequestRejectedException#authRejection}. */
        AUTH
    }

    private final Reason reason;
    private final @Nullable AuthError authError;

    RequestRejectedException(Reason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.authError = null;
    }

    RequestRejectedException(AuthError authError) {
        super(authError.name(), null, false, false);
        this.reason = Reason.AUTH;
        this.authError = authError;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns the auth error, or null if the rejection has another cause. */
    public @Nullable AuthError authRejection() {
        return authError;
    }
}
