package dev.kaptan.state.auth;

/**
 * The identity behind a call, taken from its token or certificate.
 *
 * @param user empty for an anonymous caller
 * @param revision the auth revision when the call arrived; a command with an older revision than
 *     the state is refused and retried
 */
public record Caller(String user, long revision) {

    public static final Caller NOBODY = new Caller("", 0);

    /** The store itself, in what it does of its own accord. */
    public static final Caller STORE = new Caller(User.ROOT, Long.MAX_VALUE);
}
