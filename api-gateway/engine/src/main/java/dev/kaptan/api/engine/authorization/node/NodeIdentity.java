package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

/** Identifies kubelet users. */
public final class NodeIdentity {

    private static final String PREFIX = "system:node:";
    private static final String GROUP = "system:nodes";

    private NodeIdentity() {}

    /**
     * Returns a kubelet user's node name: null for other users, empty if the user name contains
     * none.
     */
    public static @Nullable String nodeOf(User user) {
        return user.groups().contains(GROUP) && user.name().startsWith(PREFIX)
                ? user.name().substring(PREFIX.length())
                : null;
    }
}
