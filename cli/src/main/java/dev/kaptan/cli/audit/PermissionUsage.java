package dev.kaptan.cli.audit;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cli.permissions.ResolvedBinding;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The permissions that a user has used, according to the audit log. Additional checks that the API
 * server makes during a request, such as {@code sign} and {@code escalate}, are not in the log, so
 * their permissions are never reported as unused.
 */
public final class PermissionUsage {

    /** Groups that contain every user. Their permissions are not reported as unused. */
    private static final Set<String> ALL_USER_GROUPS =
            Set.of("system:authenticated", "system:unauthenticated");

    private static final Set<String> UNLOGGED_VERBS =
            Set.of("approve", "attest", "bind", "escalate", "impersonate", "sign");

    private final String user;
    private final Set<RequestInfo> requests = new HashSet<>();
    private final Set<String> groups = new HashSet<>();
    private final Set<String> forbidden = new LinkedHashSet<>();

    public PermissionUsage(String user) {
        this.user = user;
    }

    /** Adds an audit event; events of other users are ignored. */
    public void add(ObjectNode event) {
        JsonNode impersonated = event.path("impersonatedUser");
        JsonNode who = impersonated.isMissingNode() ? event.path("user") : impersonated;
        if (!Json.text(who, "username").equals(user)
                || !Json.text(event, "stage").startsWith("Response")) {
            return;
        }
        who.path("groups").forEach(group -> groups.add(group.asString("")));
        groups.removeAll(ALL_USER_GROUPS);
        RequestInfo request = request(event);
        requests.add(request);
        if (event.path("responseStatus").path("code").asInt(0) == 403) {
            forbidden.add(
                    TerminalSanitizer.of(
                            request.verb()
                                    + " "
                                    + Json.text(event, "requestURI")
                                    + ": "
                                    + Json.text(event, "responseStatus", "message")));
        }
    }

    private static RequestInfo request(ObjectNode event) {
        JsonNode about = event.path("objectRef");
        String verb = Json.text(event, "verb");
        return about.isMissingNode()
                ? new RequestInfo(
                        false,
                        verb,
                        Json.text(event, "requestURI").split("\\?", 2)[0],
                        "",
                        "",
                        "",
                        "",
                        "",
                        "")
                : new RequestInfo(
                        true,
                        verb,
                        "",
                        Json.text(about, "apiGroup"),
                        Json.text(about, "apiVersion"),
                        "",
                        Json.text(about, "resource"),
                        Json.text(about, "subresource"),
                        Json.text(about, "name"));
    }

    /** Returns whether the log contains any request by the user. */
    public boolean hasRequests() {
        return !requests.isEmpty();
    }

    /** Returns the forbidden requests, each with the reason. */
    public List<String> forbidden() {
        return List.copyOf(forbidden);
    }

    /**
     * Returns one line for each permission that the user has never used, such as {@code RoleBinding
     * shop/ops, ClusterRole edit: delete pods}.
     */
    public List<String> unused(List<ResolvedBinding> grants) {
        var unused = new ArrayList<String>();
        for (ResolvedBinding resolvedBinding : grants) {
            if (resolvedBinding.appliesTo(user, groups)) {
                resolvedBinding.rules().stream()
                        .flatMap(rule -> logged(rule).unusedBy(requests).stream())
                        .distinct()
                        .forEach(each ->
                                unused.add(
                                        TerminalSanitizer.of(
                                                resolvedBinding.name()
                                                        + ", role "
                                                        + resolvedBinding.role()
                                                        + ": "
                                                        + each)));
            }
        }
        return unused;
    }

    /** Returns the part of a rule whose use the log would show. */
    private static PolicyRule logged(PolicyRule rule) {
        return new PolicyRule(
                rule.verbs().stream().filter(verb -> !UNLOGGED_VERBS.contains(verb)).toList(),
                rule.apiGroups(),
                rule.resources().stream().filter(each -> !each.endsWith("/finalizers")).toList(),
                rule.resourceNames(),
                rule.nonResourceUrls());
    }
}
