package dev.kaptan.state.auth;

/**
 * The identity behind a call, taken from its token or certificate.
 *
 * @param user empty for an anonymous caller
 * @param revision the auth revision when the call arrived; if it is outdated when a command is
 *     applied, the command is rejected and retried
 */
public record Caller(String user, long revision) {

    public static final Caller ANONYMOUS = new Caller("", 0);

    /** The caller of operations that the store initiates itself. */
    public static final Caller INTERNAL = new Caller(User.ROOT, Long.MAX_VALUE);
}
