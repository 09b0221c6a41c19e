package dev.kaptan.api.engine.authorization;

import dev.kaptan.api.engine.authentication.ServiceAccountName;
import dev.kaptan.api.engine.authorization.node.NodeIdentity;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/**
 * One way in which a caller may impersonate a user. A constrained mode (KEP-5284) also needs a
 * permission for the request itself.
 *
 * @param constraint the verb of a constrained mode, such as {@code impersonate:user-info}, or null
 * @param caller the caller as the authorizer sees it
 * @param required the permissions that the caller needs, all of them
 * @param user the user as whom the request proceeds
 */
public record ImpersonationMode(
        @Nullable String constraint, User caller, List<RequestInfo> required, User user) {

    /** Returns the mode of the verb {@code impersonate}, which covers every request. */
    public static ImpersonationMode unconstrained(User caller, User user, List<String> groups) {
        return new ImpersonationMode(null, caller, ImpersonationPermissions.of(user, groups), user);
    }

    /**
     * Returns the constrained modes that can apply, in upstream's order.
     *
     * @param groups the explicitly requested groups
     */
    public static List<ImpersonationMode> constrained(
            User caller, User user, List<String> groups, RequestInfo request) {
        // A POST to a path, such as that of an explanation, acts on other resources.
        if (!request.resourceRequest() && !List.of("get", "head").contains(request.verb())) {
            return List.of();
        }
        boolean onlyName = groups.isEmpty() && user.uid().isEmpty() && user.extra().isEmpty();
        String node = NodeIdentity.nodeNamedBy(user.name());
        if (node != null) {
            return onlyName ? ofNode(caller, node, request) : List.of();
        }
        boolean isAccount = ServiceAccountName.parse(user.name()) != null;
        if (isAccount ? !onlyName : !mayBeConstrained(groups, user.extra())) {
            return List.of();
        }
        String mode = isAccount ? "serviceaccount" : "user-info";
        var identity = ImpersonationPermissions.constrained(verb(mode), user, groups);
        return List.of(of(mode, caller, request, identity, user));
    }

    private static List<ImpersonationMode> ofNode(User caller, String node, RequestInfo request) {
        var anyNode = ofNode("arbitrary-node", caller, node, node, request);
        if (!NodeIdentity.isAccountOn(caller, node)) {
            return List.of(anyNode);
        }
        // As upstream, the decision is one for all Nodes, so the authorizer does not learn which.
        var keys = List.copyOf(new TreeSet<>(caller.extra().keySet()));
        var extra = Map.of("authentication.kubernetes.io/associated-node-keys", keys);
        var anonymized = new User(caller.name(), caller.uid(), caller.groups(), extra);
        return List.of(ofNode("associated-node", anonymized, "*", node, request), anyNode);
    }

    private static ImpersonationMode ofNode(
            String mode, User caller, String authorizedName, String node, RequestInfo request) {
        var identity = List.of(ImpersonationPermissions.ofNode(verb(mode), authorizedName));
        return of(mode, caller, request, identity, NodeIdentity.userOf(node));
    }

    private static ImpersonationMode of(
            String mode, User caller, RequestInfo request, List<RequestInfo> identity, User user) {
        var required = new ArrayList<RequestInfo>(identity.size() + 1);
        required.add(request.withVerb("impersonate-on:" + mode + ":" + request.verb()));
        required.addAll(identity);
        return new ImpersonationMode(verb(mode), caller, required, user);
    }

    private static String verb(String mode) {
        return "impersonate:" + mode;
    }

    /** An empty name would be authorized as "all names". */
    private static boolean mayBeConstrained(List<String> groups, Map<String, List<String>> extra) {
        return !groups.contains("")
                && !groups.contains(User.MASTERS_GROUP)
                && extra.entrySet().stream()
                        .allMatch(entry ->
                                DomainNameValidation.prefixedPath(entry.getKey()).isEmpty()
                                        && entry.getKey()
                                                .equals(entry.getKey().toLowerCase(Locale.ROOT))
                                        && !entry.getValue().contains(""));
    }
}
