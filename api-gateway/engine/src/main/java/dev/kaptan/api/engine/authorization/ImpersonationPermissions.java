package dev.kaptan.api.engine.authorization;

import dev.kaptan.api.engine.authentication.ServiceAccountName;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.ArrayList;
import java.util.List;

/**
 * Lists the permissions required to impersonate a user: the verb {@code impersonate} on each of its
 * <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/user-impersonation/">attributes</a>.
 */
public final class ImpersonationPermissions {

    private static final String AUTHENTICATION = "authentication.k8s.io";

    private ImpersonationPermissions() {}

    /**
     * Returns the permissions required to impersonate the user.
     *
     * @param groups the explicitly requested groups; those implied by the user name need no
     *     permission
     */
    public static List<RequestInfo> of(User user, List<String> groups) {
        return of("impersonate", "", user, groups);
    }

    /** Like {@link #of(User, List)}, for a verb of constrained impersonation. */
    static List<RequestInfo> constrained(String verb, User user, List<String> groups) {
        return of(verb, AUTHENTICATION, user, groups);
    }

    private static List<RequestInfo> of(
            String verb, String apiGroup, User user, List<String> groups) {
        var needed = new ArrayList<RequestInfo>();
        var account = ServiceAccountName.parse(user.name());
        needed.add(
                account == null
                        ? access(verb, apiGroup, "users", "", "", user.name())
                        : access(
                                verb,
                                apiGroup,
                                "serviceaccounts",
                                "",
                                account.namespace(),
                                account.name()));
        if (!user.uid().isEmpty()) {
            needed.add(access(verb, AUTHENTICATION, "uids", "", "", user.uid()));
        }
        groups.forEach(group -> needed.add(access(verb, apiGroup, "groups", "", "", group)));
        user.extra()
                .forEach((key, values) ->
                        values.forEach(value ->
                                needed.add(
                                        access(
                                                verb,
                                                AUTHENTICATION,
                                                "userextras",
                                                key,
                                                "",
                                                value))));
        return needed;
    }

    /** Returns the permission to impersonate a Node with a verb of constrained impersonation. */
    static RequestInfo ofNode(String verb, String node) {
        return access(verb, AUTHENTICATION, "nodes", "", "", node);
    }

    private static RequestInfo access(
            String verb,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name) {
        return new RequestInfo(true, verb, "", group, "v1", namespace, resource, subresource, name);
    }
}
