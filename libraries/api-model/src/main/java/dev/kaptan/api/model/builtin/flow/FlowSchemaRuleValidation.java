package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates the rules of a FlowSchema as upstream does. */
final class FlowSchemaRuleValidation {

    private static final List<String> VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "proxy",
                    "update",
                    "watch");

    private static final String WILDCARD = "*";

    private FlowSchemaRuleValidation() {}

    static void validate(JsonNode rule, String path, FieldErrors errors) {
        List<ObjectNode> subjects = Json.objectsAt(rule, "subjects");
        if (subjects.isEmpty()) {
            errors.required(path + ".subjects", "subjects must contain at least one value");
        }
        for (int i = 0; i < subjects.size(); i++) {
            FlowSchemaSubjectValidation.validate(
                    subjects.get(i), path + ".subjects[" + i + "]", errors);
        }
        List<ObjectNode> resources = Json.objectsAt(rule, "resourceRules");
        List<ObjectNode> others = Json.objectsAt(rule, "nonResourceRules");
        if (resources.isEmpty() && others.isEmpty()) {
            errors.required(
                    path, "at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        for (int i = 0; i < resources.size(); i++) {
            validateResourceRule(resources.get(i), path + ".resourceRules[" + i + "]", errors);
        }
        for (int i = 0; i < others.size(); i++) {
            validateNonResourceRule(others.get(i), path + ".nonResourceRules[" + i + "]", errors);
        }
    }

    private static void validateResourceRule(JsonNode rule, String path, FieldErrors errors) {
        validateVerbs(rule.path("verbs"), path + ".verbs", errors);
        validateWildcardList(
                rule.path("apiGroups"),
                path + ".apiGroups",
                "resource rules must supply at least one api group",
                "api groups",
                errors);
        validateWildcardList(
                rule.path("resources"),
                path + ".resources",
                "resource rules must supply at least one resource",
                "resources",
                errors);
        JsonNode namespaces = rule.path("namespaces");
        if (!namespaces.isEmpty() || !rule.path("clusterScope").asBoolean(false)) {
            validateNamespaces(namespaces, path + ".namespaces", errors);
        }
    }

    private static void validateNamespaces(JsonNode namespaces, String path, FieldErrors errors) {
        boolean some =
                validateWildcardList(
                        namespaces,
                        path,
                        "resource rules that are not cluster scoped must supply at least one"
                                + " namespace",
                        "namespaces",
                        errors);
        for (int i = 0; some && i < namespaces.size(); i++) {
            String namespace = namespaces.get(i).asString("");
            for (String message : NameValidation.dnsLabel(namespace)) {
                errors.invalid(
                        path + "[" + i + "]",
                        namespace,
                        "each member of this list must be '*' or a DNS-1123 label; " + message);
            }
        }
    }

    private static void validateNonResourceRule(JsonNode rule, String path, FieldErrors errors) {
        validateVerbs(rule.path("verbs"), path + ".verbs", errors);
        JsonNode urls = rule.path("nonResourceURLs");
        String place = path + ".nonResourceURLs";
        boolean some =
                validateWildcardList(
                        urls,
                        place,
                        "nonResourceURLs must contain at least one value",
                        "non-resource URLs",
                        errors);
        for (int i = 0; some && i < urls.size(); i++) {
            String url = urls.get(i).asString("");
            String message = urlError(url);
            if (!message.isEmpty()) {
                errors.invalid(place + "[" + i + "]", url, message);
            }
        }
    }

    private static String urlError(String url) {
        if (url.isEmpty()) {
            return "must not be empty";
        }
        if (!url.startsWith("/")) {
            return "must start with slash";
        }
        if (url.contains(" ")) {
            return "must not contain white-space";
        }
        if (url.contains("//")) {
            return "must not contain double slash";
        }
        int wildcard = url.indexOf(WILDCARD);
        boolean suffix = wildcard < 0 || wildcard == url.length() - 1 && url.endsWith("/*");
        return suffix ? "" : "wildcard can only do suffix matching";
    }

    private static void validateVerbs(JsonNode verbs, String path, FieldErrors errors) {
        boolean some =
                validateWildcardList(
                        verbs, path, "verbs must contain at least one value", "verbs", errors);
        if (some && !verbs.valueStream().allMatch(verb -> VERBS.contains(verb.asString("")))) {
            errors.notSupportedValue(path, verbs, VERBS);
        }
    }

    /**
     * Validates that a list is not empty and that "*" is its only entry if present. Returns whether
     * the list has entries and no "*".
     */
    private static boolean validateWildcardList(
            JsonNode values, String path, String missing, String things, FieldErrors errors) {
        if (values.isEmpty()) {
            errors.required(path, missing);
            return false;
        }
        boolean all = values.valueStream().anyMatch(each -> each.asString("").equals(WILDCARD));
        if (all && values.size() > 1) {
            errors.invalidValue(
                    path, values, "if '*' is present, must not specify other " + things);
        }
        return !all;
    }
}
