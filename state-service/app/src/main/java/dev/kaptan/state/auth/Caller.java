package dev.kaptan.state.auth;

/**
 * The identity behind a call, taken from its token or certificate.
 *
 * @param user the user name, or empty for an anonymous caller
 * @param revision the version of the users and roles when the call arrived. If they have changed
 *     when the caller's command is applied, the command is rejected and must be retried.
 */
public record Caller(String user, long revision) {

    public static final Caller ANONYMOUS = new Caller("", 0);

    /** The root caller that the store uses for its own operations, such as lease expiry. */
    public static final Caller INTERNAL = new Caller(User.ROOT, Long.MAX_VALUE);
}
