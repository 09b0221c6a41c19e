package dev.kaptan.state.auth;

import org.springframework.security.crypto.bcrypt.BCrypt;

/** Hashes passwords as etcd does: bcrypt with the cost 10, about 50 ms of a core. */
public final class PasswordHasher {

    private static final int COST = 10;

    /** Verified against where there is no user, so that the answer takes as long. */
    private static final String NOBODYS = hash("nobody");

    private PasswordHasher() {}

    public static String hash(String password) {
        return BCrypt.hashpw(password, BCrypt.gensalt(COST));
    }

    /**
     * Returns the user if the password matches. The refusal does not say whether the user exists.
     */
    public static User verify(AuthState state, String name, String password) {
        var user = state.users().get(name);
        var hash = user == null ? null : user.passwordHash();
        boolean matches = BCrypt.checkpw(password, hash == null ? NOBODYS : hash);
        if (user == null || hash == null || !matches) {
            throw new AuthException(AuthError.WRONG_CREDENTIALS);
        }
        return user;
    }
}
