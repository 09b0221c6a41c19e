package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.api.engine.authentication.ServiceAccountName;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Identifies kubelet users. */
public final class NodeIdentity {

    private static final String PREFIX = "system:node:";
    private static final String GROUP = "system:nodes";

    private NodeIdentity() {}

    /**
     * Returns the Node in a kubelet's user name, or null if the name is not that of a valid Node.
     */
    public static @Nullable String nodeNamedBy(String userName) {
        if (!userName.startsWith(PREFIX)) {
            return null;
        }
        String node = userName.substring(PREFIX.length());
        return NameValidation.dnsSubdomain(node).isEmpty() ? node : null;
    }

    /** Returns the kubelet user of a Node. */
    public static User userOf(String node) {
        return User.of(PREFIX + node, GROUP, User.AUTHENTICATED_GROUP);
    }

    /**
     * Returns whether a user is a ServiceAccount whose token is bound to the Node or to a Pod on
     * it.
     */
    public static boolean isAccountOn(User user, String node) {
        return ServiceAccountName.parse(user.name()) != null
                && List.of(node).equals(user.extra().get("authentication.kubernetes.io/node-name"));
    }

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
