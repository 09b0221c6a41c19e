package dev.kaptan.state.auth;

import org.springframework.security.crypto.bcrypt.BCrypt;

/** Hashes passwords as etcd does: bcrypt with cost 10, about 50 ms of CPU time. */
public final class PasswordHasher {

    private static final int COST = 10;

    /** The hash checked for an unknown user, so that timing does not reveal which users exist. */
    private static final String DUMMY_HASH = hash("nobody");

    private PasswordHasher() {}

    public static String hash(String password) {
        return BCrypt.hashpw(password, BCrypt.gensalt(COST));
    }

    /**
     * Returns the user if the password matches. Throws the same {@link AuthException} for an
     * unknown user as for a wrong password.
     */
    public static User verify(AuthState state, String name, String password) {
        var user = state.users().get(name);
        var hash = user == null ? null : user.passwordHash();
        boolean matches = BCrypt.checkpw(password, hash == null ? DUMMY_HASH : hash);
        if (user == null || hash == null || !matches) {
            throw new AuthException(AuthError.WRONG_CREDENTIALS);
        }
        return user;
    }
}
