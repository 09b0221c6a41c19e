package dev.kaptan.api.engine.authorization;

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
    private static final String SERVICE_ACCOUNT = "system:serviceaccount:";

    private ImpersonationPermissions() {}

    /**
     * Returns the permissions required to impersonate the user.
     *
     * @param groups the explicitly requested groups; those implied by the user name need no
     *     permission
     */
    public static List<RequestInfo> of(User user, List<String> groups) {
        var needed = new ArrayList<RequestInfo>();
        needed.add(userAccess(user.name()));
        groups.forEach(group -> needed.add(access("", "groups", "", "", group)));
        user.extra()
                .forEach((key, values) ->
                        values.forEach(value ->
                                needed.add(access(AUTHENTICATION, "userextras", key, "", value))));
        if (!user.uid().isEmpty()) {
            needed.add(access(AUTHENTICATION, "uids", "", "", user.uid()));
        }
        return needed;
    }

    private static RequestInfo userAccess(String name) {
        var parts = name.split(":", -1);
        return name.startsWith(SERVICE_ACCOUNT) && parts.length == 4
                ? access("", "serviceaccounts", "", parts[2], parts[3])
                : access("", "users", "", "", name);
    }

    private static RequestInfo access(
            String group, String resource, String subresource, String namespace, String name) {
        return new RequestInfo(
                true, "impersonate", "", group, "", namespace, resource, subresource, name);
    }
}
