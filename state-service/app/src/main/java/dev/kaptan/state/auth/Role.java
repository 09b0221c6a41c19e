package dev.kaptan.state.auth;

import java.util.List;

/** A named role with its permissions, sorted by key. */
public record Role(String name, List<Permission> permissions) {

    /** The role with all permissions. */
    public static final String ROOT = "root";

    public Role {
        permissions = List.copyOf(permissions);
    }
}
