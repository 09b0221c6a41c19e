package dev.kaptan.state.auth;

/** Authentication forbids it; nothing has changed. Carries no stack trace, for it is no defect. */
public final class AuthException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final AuthError refusal;

    public AuthException(AuthError refusal) {
        super(refusal.name(), null, false, false);
        this.refusal = refusal;
    }

    public AuthError refusal() {
        return refusal;
    }
}
