package dev.kaptan.state.auth;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A user and its roles.
 *
 * @param passwordHash the bcrypt hash, or null if the user authenticates only by client certificate
 * @param roles the sorted role names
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
