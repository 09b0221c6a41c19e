package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** What upstream asks of the rules of a FlowSchema. */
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

    static void check(JsonNode rule, String path, FieldErrors errors) {
        List<ObjectNode> subjects = Json.objectsAt(rule, "subjects");
        if (subjects.isEmpty()) {
            errors.required(path + ".subjects", "subjects must contain at least one value");
        }
        for (int i = 0; i < subjects.size(); i++) {
            FlowSchemaSubjectValidation.check(subjects.get(i), path + ".subjects[" + i + "]", errors);
        }
        List<ObjectNode> resources = Json.objectsAt(rule, "resourceRules");
        List<ObjectNode> others = Json.objectsAt(rule, "nonResourceRules");
        if (resources.isEmpty() && others.isEmpty()) {
            errors.required(
                    path, "at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        for (int i = 0; i < resources.size(); i++) {
            resourceRule(resources.get(i), path + ".resourceRules[" + i + "]", errors);
        }
        for (int i = 0; i < others.size(); i++) {
            pathRule(others.get(i), path + ".nonResourceRules[" + i + "]", errors);
        }
    }

    private static void resourceRule(JsonNode rule, String path, FieldErrors errors) {
        verbs(rule.path("verbs"), path + ".verbs", errors);
        list(
                rule.path("apiGroups"),
                path + ".apiGroups",
                "resource rules must supply at least one api group",
                "api groups",
                errors);
        list(
                rule.path("resources"),
                path + ".resources",
                "resource rules must supply at least one resource",
                "resources",
                errors);
        JsonNode namespaces = rule.path("namespaces");
        if (!namespaces.isEmpty() || !rule.path("clusterScope").asBoolean(false)) {
            namespaces(namespaces, path + ".namespaces", errors);
        }
    }

    private static void namespaces(JsonNode namespaces, String path, FieldErrors errors) {
        boolean some =
                list(
                        namespaces,
                        path,
                        "resource rules that are not cluster scoped must supply at least one"
                                + " namespace",
                        "namespaces",
                        errors);
        for (int i = 0; some && i < namespaces.size(); i++) {
            String namespace = namespaces.get(i).asString("");
            for (String objection : NameValidation.dnsLabel(namespace)) {
                errors.invalid(
                        path + "[" + i + "]",
                        namespace,
                        "each member of this list must be '*' or a DNS-1123 label; " + objection);
            }
        }
    }

    private static void pathRule(JsonNode rule, String path, FieldErrors errors) {
        verbs(rule.path("verbs"), path + ".verbs", errors);
        JsonNode urls = rule.path("nonResourceURLs");
        String place = path + ".nonResourceURLs";
        boolean some =
                list(
                        urls,
                        place,
                        "nonResourceURLs must contain at least one value",
                        "non-resource URLs",
                        errors);
        for (int i = 0; some && i < urls.size(); i++) {
            String url = urls.get(i).asString("");
            String objection = objection(url);
            if (!objection.isEmpty()) {
                errors.invalid(place + "[" + i + "]", url, objection);
            }
        }
    }

    private static String objection(String url) {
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

    private static void verbs(JsonNode verbs, String path, FieldErrors errors) {
        boolean some = list(verbs, path, "verbs must contain at least one value", "verbs", errors);
        if (some && !verbs.valueStream().allMatch(verb -> VERBS.contains(verb.asString("")))) {
            errors.notSupportedValue(path, verbs, VERBS);
        }
    }

    /** Whether the list names single things, rather than nothing or everything. */
    private static boolean list(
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
