package dev.kaptan.state.auth;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A user and the user's roles.
 *
 * @param passwordHash bcrypt hash; null for a user that only client certificates identify
 * @param roles names, sorted
 */
public record User(String name, @Nullable String passwordHash, List<String> roles) {

    /** The user that must exist before authentication can be enabled. */
    public static final String ROOT = "root";

    public User {
        roles = roles.stream().sorted().toList();
    }

    public boolean isRoot() {
        return roles.contains(Role.ROOT);
    }
}
