package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.authorization.rbac.GrantedRole;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;

/** Explains why a role almost allows a request but does not. */
final class RoleMismatchExplainer {

    private RoleMismatchExplainer() {}

    /**
     * Describes the single attribute that keeps one of the role's rules from allowing the request.
     * Returns an empty string if no rule differs in only one attribute.
     */
    static String mismatch(GrantedRole role, RequestInfo request) {
        boolean here = role.namespace().isEmpty() || role.namespace().equals(request.namespace());
        for (PolicyRule rule : role.rules()) {
            String mismatchReason =
                    here ? mismatch(rule, request) : namespaceMismatch(role, rule, request);
            if (!mismatchReason.isEmpty()) {
                return mismatchReason;
            }
        }
        return "";
    }

    private static String namespaceMismatch(
            GrantedRole role, PolicyRule rule, RequestInfo request) {
        return request.resourceRequest() && rule.allows(request)
                ? "only in the namespace " + role.namespace()
                : "";
    }

    private static String mismatch(PolicyRule rule, RequestInfo request) {
        if (rule.verbs().stream().anyMatch(verb -> rule.allows(request.withVerb(verb)))) {
            return "only " + String.join(", ", rule.verbs()) + ", not " + request.verb();
        }
        if (!request.resourceRequest()) {
            return "";
        }
        for (String name : rule.resourceNames()) {
            if (rule.allows(with(request, request.apiGroup(), request.subresource(), name))) {
                return "only for the name"
                        + (rule.resourceNames().size() == 1 ? " " : "s ")
                        + String.join(", ", rule.resourceNames());
            }
        }
        for (String group : rule.apiGroups()) {
            if (rule.allows(with(request, group, request.subresource(), request.name()))) {
                return "its rule names the API group %s, and %s are in %s"
                        .formatted(shown(group), request.resource(), shown(request.apiGroup()));
            }
        }
        if (!request.subresource().isEmpty()
                && rule.allows(with(request, request.apiGroup(), "", request.name()))) {
            return "it allows %s, not %s/%s"
                    .formatted(request.resource(), request.resource(), request.subresource());
        }
        return "";
    }

    static String shown(String group) {
        return group.isEmpty() ? "\"\"" : group;
    }

    private static RequestInfo with(
            RequestInfo request, String group, String subresource, String name) {
        return new RequestInfo(
                true,
                request.verb(),
                "",
                group,
                request.apiVersion(),
                request.namespace(),
                request.resource(),
                subresource,
                name);
    }

    /**
     * Shortens long lists for display, because the rules of default roles name dozens of resources.
     */
    static String shortened(List<String> texts, String desired) {
        if (texts.size() <= 4) {
            return String.join(", ", texts);
        }
        String first = texts.contains(desired) ? desired : texts.getFirst();
        return first + " and " + (texts.size() - 1) + " others";
    }
}
