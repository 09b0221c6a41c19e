package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthError;

import org.jspecify.annotations.Nullable;

/**
 * A command or read that the store's state forbids. It is part of the deterministic outcome: every
 * member refuses alike and changes nothing. Carries no stack trace, for it is no defect.
 */
public final class RequestRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why; the gRPC boundary turns each into etcd's code and text. */
    public enum Reason {
        COMPACTED,
        FUTURE_REVISION,
        KEY_NOT_FOUND,
        LEASE_NOT_FOUND,
        LEASE_EXISTS,
        NO_SPACE,
        CORRUPT,
        /**
         * {@link RequestRejectedException#authRefusal} says more.
         */
        AUTH
    }

    private final Reason reason;
    private final @Nullable AuthError authRefusal;

    RequestRejectedException(Reason reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.authRefusal = null;
    }

    RequestRejectedException(AuthError authRefusal) {
        super(authRefusal.name(), null, false, false);
        this.reason = Reason.AUTH;
        this.authRefusal = authRefusal;
    }

    public Reason reason() {
        return reason;
    }

    /** Not null if authentication is the reason. */
    public @Nullable AuthError authRefusal() {
        return authRefusal;
    }
}
