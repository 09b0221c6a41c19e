package dev.kaptan.plugin.authentication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An authenticated identity, as <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/">authentication</a>
 * defines it.
 *
 * @param name the user name, unique in the cluster, for example {@code system:kube-scheduler}
 * @param uid the user's id; empty where the authenticator knows none
 * @param groups the groups, in the order the authenticator gave them
 * @param extra further attributes, by lower-case key
 */
public record User(String name, String uid, List<String> groups, Map<String, List<String>> extra) {

    /** The name of the user of a request without credentials. */
    public static final String ANONYMOUS = "system:anonymous";

    /** The group of the anonymous user. */
    public static final String UNAUTHENTICATED_GROUP = "system:unauthenticated";

    /** The group of every other user. */
    public static final String AUTHENTICATED_GROUP = "system:authenticated";

    /** The group whose requests bypass authorization. */
    public static final String MASTERS_GROUP = "system:masters";

    /**
     * Copies the groups and attributes.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    public User {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("name of a user must not be empty");
        }
        groups = List.copyOf(groups);
        extra = Map.copyOf(extra);
    }

    /** Returns a user without a UID and further attributes. */
    public static User of(String name, String... groups) {
        return new User(name, "", List.of(groups), Map.of());
    }

    /** Returns the user of a ServiceAccount, with its groups and without a UID. */
    public static User serviceAccount(String namespace, String name) {
        return of(
                "system:serviceaccount:" + namespace + ":" + name,
                "system:serviceaccounts",
                "system:serviceaccounts:" + namespace,
                AUTHENTICATED_GROUP);
    }

    /** Returns the user of a request without credentials. */
    public static User anonymous() {
        return of(ANONYMOUS, UNAUTHENTICATED_GROUP);
    }

    /** Returns this user with the {@code system:authenticated} group added. */
    public User authenticated() {
        if (groups.contains(AUTHENTICATED_GROUP) || groups.contains(UNAUTHENTICATED_GROUP)) {
            return this;
        }
        var all = new ArrayList<>(groups);
        all.add(AUTHENTICATED_GROUP);
        return new User(name, uid, all, extra);
    }
}
