package dev.kaptan.state.auth;

/**
 * Thrown when an auth check rejects a request; no state has changed. Has no stack trace because it
 * is an expected outcome.
 */
public final class AuthException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final AuthError rejection;

    public AuthException(AuthError rejection) {
        super(rejection.name(), null, false, false);
        this.rejection = rejection;
    }

    public AuthError rejection() {
        return rejection;
    }
}
