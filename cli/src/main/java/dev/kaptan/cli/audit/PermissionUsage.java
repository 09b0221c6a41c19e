package dev.kaptan.cli.audit;

import dev.kaptan.api.engine.authorization.explain.TerminalSanitizer;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cli.permissions.ResolvedBinding;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a user has asked for, by the audit log. Rights that the API server looks for beside those of
 * a request, such as {@code sign} and {@code escalate}, are not in it.
 */
public final class PermissionUsage {

    /** What these may do is nobody's own. */
    private static final Set<String> EVERYBODY =
            Set.of("system:authenticated", "system:unauthenticated");

    private final String user;
    private final Set<RequestInfo> asked = new HashSet<>();
    private final Set<String> groups = new HashSet<>();
    private final Set<String> refused = new LinkedHashSet<>();

    public PermissionUsage(String user) {
        this.user = user;
    }

    /** Takes an event of the log, whatever it is about. */
    public void add(ObjectNode event) {
        JsonNode impersonated = event.path("impersonatedUser");
        JsonNode who = impersonated.isMissingNode() ? event.path("user") : impersonated;
        if (!Json.text(who, "username").equals(user)
                || !Json.text(event, "stage").startsWith("Response")) {
            return;
        }
        who.path("groups").forEach(group -> groups.add(group.asString("")));
        groups.removeAll(EVERYBODY);
        RequestInfo request = request(event);
        asked.add(request);
        if (event.path("responseStatus").path("code").asInt(0) == 403) {
            refused.add(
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

    /** Whether the log has any request of the user. */
    public boolean isKnown() {
        return !asked.isEmpty();
    }

    /** Requests that were forbidden, each with the reason. */
    public List<String> refused() {
        return List.copyOf(refused);
    }

    /**
     * What the user has and never asked for, a line a right with the binding that gives it: {@code
     * RoleBinding shop/ops, ClusterRole edit: delete pods}.
     */
    public List<String> unused(List<ResolvedBinding> grants) {
        var unused = new ArrayList<String>();
        for (ResolvedBinding grant : grants) {
            if (grant.isOf(user, groups)) {
                grant.rules().stream()
                        .flatMap(rule -> unused(rule).stream())
                        .distinct()
                        .forEach(each ->
                                unused.add(
                                        TerminalSanitizer.of(
                                                grant.name()
                                                        + ", role "
                                                        + grant.role()
                                                        + ": "
                                                        + each)));
            }
        }
        return unused;
    }

    private List<String> unused(PolicyRule rule) {
        var unused = new ArrayList<String>();
        for (String verb : rule.verbs()) {
            for (String group : rule.apiGroups()) {
                for (String resource : rule.resources()) {
                    if (isUnused(verb, List.of(group), List.of(resource), rule, List.of())) {
                        unused.add(verb + " " + resource + (group.isEmpty() ? "" : "." + group));
                    }
                }
            }
            for (String path : rule.nonResourceUrls()) {
                if (isUnused(verb, List.of(), List.of(), rule, List.of(path))) {
                    unused.add(verb + " " + path);
                }
            }
        }
        return unused;
    }

    private boolean isUnused(
            String verb,
            List<String> groups,
            List<String> resources,
            PolicyRule rule,
            List<String> paths) {
        var part = new PolicyRule(List.of(verb), groups, resources, rule.resourceNames(), paths);
        return asked.stream().noneMatch(part::allows);
    }
}
