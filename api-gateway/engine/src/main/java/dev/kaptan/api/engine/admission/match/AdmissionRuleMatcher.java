package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Matches requests against the rules and selectors of a policy, binding or webhook. With an
 * equivalent match policy, rules for other versions of the resource also match.
 */
public final class AdmissionRuleMatcher {

    private final JsonNode rules;
    private final JsonNode excluded;
    private final boolean everyResource;
    private final boolean exact;
    private final LabelSelector namespaces;
    private final LabelSelector objects;

    private AdmissionRuleMatcher(
            JsonNode json, JsonNode rules, JsonNode excluded, boolean everyResource) {
        this.rules = rules;
        this.excluded = excluded;
        this.everyResource = everyResource;
        this.exact = Json.text(json, "matchPolicy").equals("Exact");
        this.namespaces = LabelSelector.of(json.path("namespaceSelector"));
        this.objects = LabelSelector.of(json.path("objectSelector"));
    }

    /**
     * Parses the {@code MatchResources} of a policy or binding. Without rules, it matches every
     * resource.
     *
     * @param json the {@code MatchResources}; if absent, everything matches
     */
    public static AdmissionRuleMatcher ofPolicy(JsonNode json) {
        JsonNode rules = json.path("resourceRules");
        return new AdmissionRuleMatcher(
                json, rules, json.path("excludeResourceRules"), rules.isEmpty());
    }

    /** Parses the rules of a webhook. Without rules, it matches nothing. */
    public static AdmissionRuleMatcher ofWebhook(JsonNode json) {
        return new AdmissionRuleMatcher(json, json.path("rules"), json.path("none"), false);
    }

    /**
     * Returns the API version of the resource that the rules match: the request's own or an
     * equivalent one. Returns null if the request does not match.
     */
    public @Nullable ServedResource match(AdmissionMatchContext matchContext) {
        AdmissionAttributes request = matchContext.request();
        ServedResource version = everyResource ? request.served() : version(matchContext);
        return version != null
                        && !any(excluded, version, request)
                        && selectsNamespace(matchContext)
                        && selectsObject(request)
                ? version
                : null;
    }

    private @Nullable ServedResource version(AdmissionMatchContext matchContext) {
        AdmissionAttributes request = matchContext.request();
        if (any(rules, request.served(), request)) {
            return request.served();
        }
        if (!exact) {
            for (JsonNode rule : rules) {
                for (ServedResource other : matchContext.equivalents()) {
                    if (matches(rule, other, request)) {
                        return other;
                    }
                }
            }
        }
        return null;
    }

    private boolean selectsNamespace(AdmissionMatchContext matchContext) {
        if (namespaces.matchesEverything()) {
            return true;
        }
        JsonNode labels = matchContext.namespaceLabels();
        return labels == null || namespaces.matches(labels);
    }

    private boolean selectsObject(AdmissionAttributes request) {
        return objects.matchesEverything()
                || selects(request.object())
                || selects(request.oldObject());
    }

    private boolean selects(@Nullable ObjectNode object) {
        return object != null && objects.matches(Json.at(object, "metadata", "labels"));
    }

    private static boolean any(
            JsonNode rules, ServedResource resource, AdmissionAttributes request) {
        for (JsonNode rule : rules) {
            if (matches(rule, resource, request)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(
            JsonNode rule, ServedResource resource, AdmissionAttributes request) {
        var kind = resource.kind();
        return has(rule.path("apiGroups"), kind.group())
                && has(rule.path("apiVersions"), kind.version())
                && has(rule.path("operations"), request.operation().name())
                && hasResource(rule.path("resources"), kind.plural(), request.subresource())
                && (rule.path("resourceNames").isEmpty()
                        || has(rule.path("resourceNames"), request.name()))
                && hasScope(rule.path("scope").asString("*"), request);
    }

    /**
     * Returns whether the resource has the rule's scope. A Namespace counts as cluster-scoped,
     * although requests for it carry its name as their namespace.
     */
    private static boolean hasScope(String scope, AdmissionAttributes request) {
        boolean namespaced = request.served().kind().namespaced();
        return scope.equals("*") || scope.equals(namespaced ? "Namespaced" : "Cluster");
    }

    private static boolean has(JsonNode values, String desired) {
        for (JsonNode value : values) {
            String text = value.asString("");
            if (text.equals("*") || text.equals(desired)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Matches patterns such as {@code pods}, {@code pods/status}, {@code pods/*}, {@code *}{@code
     * /scale} and {@code *}.
     */
    private static boolean hasResource(JsonNode patterns, String plural, String subresource) {
        for (JsonNode pattern : patterns) {
            String text = pattern.asString("");
            int slash = text.indexOf('/');
            String resource = slash < 0 ? text : text.substring(0, slash);
            String part = slash < 0 ? "" : text.substring(slash + 1);
            if ((resource.equals("*") || resource.equals(plural))
                    && (part.equals("*") || part.equals(subresource))) {
                return true;
            }
        }
        return false;
    }
}
