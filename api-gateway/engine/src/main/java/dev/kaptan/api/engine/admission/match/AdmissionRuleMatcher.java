package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rules and selectors of a policy, a binding or a webhook. Where it asks for it, a write is
 * found by the rules for another version of its resource, too.
 */
public final class AdmissionRuleMatcher {

    private final JsonNode rules;
    private final JsonNode excluded;
    private final boolean everyResource;
    private final boolean exact;
    private final LabelSelector namespaces;
    private final LabelSelector objects;

    private AdmissionRuleMatcher(JsonNode json, JsonNode rules, JsonNode excluded, boolean everyResource) {
        this.rules = rules;
        this.excluded = excluded;
        this.everyResource = everyResource;
        this.exact = Json.text(json, "matchPolicy").equals("Exact");
        this.namespaces = LabelSelector.of(json.path("namespaceSelector"));
        this.objects = LabelSelector.of(json.path("objectSelector"));
    }

    /**
     * The {@code MatchResources} of a policy or a binding; one without rules is about everything.
     *
     * @param json missing where everything matches
     */
    public static AdmissionRuleMatcher ofPolicy(JsonNode json) {
        JsonNode rules = json.path("resourceRules");
        return new AdmissionRuleMatcher(json, rules, json.path("excludeResourceRules"), rules.isEmpty());
    }

    /** A webhook of a configuration; one without rules is about nothing. */
    public static AdmissionRuleMatcher ofWebhook(JsonNode json) {
        return new AdmissionRuleMatcher(json, json.path("rules"), json.path("none"), false);
    }

    /**
     * The version of the resource that the rules are about: that of the request, or an equivalent.
     * Null where the write does not match.
     */
    public @Nullable ServedResource match(AdmissionMatchContext subject) {
        AdmissionRequest request = subject.request();
        ServedResource version = everyResource ? request.resource() : version(subject);
        return version != null
                        && !any(excluded, version, request)
                        && selectsNamespace(subject)
                        && selectsObject(request)
                ? version
                : null;
    }

    private @Nullable ServedResource version(AdmissionMatchContext subject) {
        AdmissionRequest request = subject.request();
        if (any(rules, request.resource(), request)) {
            return request.resource();
        }
        if (!exact) {
            for (JsonNode rule : rules) {
                for (ServedResource other : subject.equivalents()) {
                    if (matches(rule, other, request)) {
                        return other;
                    }
                }
            }
        }
        return null;
    }

    private boolean selectsNamespace(AdmissionMatchContext subject) {
        if (namespaces.everything()) {
            return true;
        }
        JsonNode labels = subject.namespaceLabels();
        return labels == null || namespaces.matches(labels);
    }

    private boolean selectsObject(AdmissionRequest request) {
        return objects.everything() || selects(request.object()) || selects(request.old());
    }

    private boolean selects(@Nullable ObjectNode object) {
        return object != null && objects.matches(Json.at(object, "metadata", "labels"));
    }

    private static boolean any(JsonNode rules, ServedResource resource, AdmissionRequest request) {
        for (JsonNode rule : rules) {
            if (matches(rule, resource, request)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(JsonNode rule, ServedResource resource, AdmissionRequest request) {
        var kind = resource.kind();
        return has(rule.path("apiGroups"), kind.group())
                && has(rule.path("apiVersions"), kind.version())
                && has(rule.path("operations"), request.operation().name())
                && hasResource(rule.path("resources"), kind.plural(), request.subresource())
                && (rule.path("resourceNames").isEmpty()
                        || has(rule.path("resourceNames"), request.name()))
                && hasScope(rule.path("scope").asString("*"), request);
    }

    /** A Namespace has no namespace, although requests for one name it. */
    private static boolean hasScope(String scope, AdmissionRequest request) {
        boolean namespaced = request.resource().kind().namespaced();
        return scope.equals("*") || scope.equals(namespaced ? "Namespaced" : "Cluster");
    }

    private static boolean has(JsonNode values, String wanted) {
        for (JsonNode value : values) {
            String text = value.asString("");
            if (text.equals("*") || text.equals(wanted)) {
                return true;
            }
        }
        return false;
    }

    /** {@code pods}, {@code pods/status}, {@code pods/*}, {@code *}{@code /scale}, {@code *}. */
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
