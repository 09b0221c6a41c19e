package dev.kaptan.api.engine.node;

import dev.kaptan.api.engine.auth.User;

import org.jspecify.annotations.Nullable;

/** The identity of a node's agent. */
public final class NodeUser {

    private static final String PREFIX = "system:node:";
    private static final String GROUP = "system:nodes";

    private NodeUser() {}

    /**
     * The node of an agent's user; null for other users, empty if the user name contains no node.
     */
    public static @Nullable String nodeOf(User user) {
        return user.groups().contains(GROUP) && user.name().startsWith(PREFIX)
                ? user.name().substring(PREFIX.length())
                : null;
    }
}
