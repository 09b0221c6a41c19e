package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates the operations and resources that a webhook or admission policy matches. */
final class AdmissionRuleValidation {

    private static final List<String> OPERATIONS =
            List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");
    private static final int MAX_CONDITIONS = 64;

    private AdmissionRuleValidation() {}

    /**
     * Validates one rule.
     *
     * @param path the field path of the rule, with a trailing dot
     */
    static void validate(ObjectNode rule, String path, FieldErrors errors) {
        JsonNode operations = rule.path("operations");
        validateWildcardList(operations, path + "operations", "operations", errors);
        for (int i = 0; i < operations.size(); i++) {
            String operation = operations.get(i).asString("");
            if (!OPERATIONS.contains(operation)) {
                errors.notSupported(path + "operations[" + i + "]", operation, OPERATIONS);
            }
        }
        validateWildcardList(rule.path("apiGroups"), path + "apiGroups", "API groups", errors);
        JsonNode versions = rule.path("apiVersions");
        validateWildcardList(versions, path + "apiVersions", "API versions", errors);
        requireEach(versions, path + "apiVersions", errors);
        validateResources(rule.path("resources"), path + "resources", errors);
    }

    /** Validates the match conditions of webhooks and policies, except for their expressions. */
    static void validateMatchConditions(
            List<ObjectNode> conditions, String path, FieldErrors errors) {
        if (conditions.size() > MAX_CONDITIONS) {
            errors.tooMany(path, conditions.size(), MAX_CONDITIONS);
        }
        var names = new HashSet<String>();
        for (int i = 0; i < conditions.size(); i++) {
            String name = Json.text(conditions.get(i), "name");
            if (!name.isEmpty()) {
                errors.invalid(path + "[" + i + "].name", name, NameValidation.qualifiedName(name));
            }
            if (!names.add(name)) {
                errors.duplicate(path + "[" + i + "].name", name);
            }
        }
    }

    private static void validateWildcardList(
            JsonNode values, String path, String what, FieldErrors errors) {
        if (values.isEmpty()) {
            errors.required(path);
        } else if (values.size() > 1 && has(values, "*")) {
            errors.invalidValue(path, values, "if '*' is present, must not specify other " + what);
        }
    }

    private static boolean has(JsonNode values, String desired) {
        return values.valueStream().anyMatch(value -> value.asString("").equals(desired));
    }

    private static void requireEach(JsonNode values, String path, FieldErrors errors) {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).asString("").isEmpty()) {
                errors.required(path + "[" + i + "]");
            }
        }
    }

    private static void validateResources(JsonNode resources, String path, FieldErrors errors) {
        if (resources.isEmpty()) {
            errors.required(path);
        }
        requireEach(resources, path, errors);
        Set<String> wholes = new HashSet<>();
        Set<String> parts = new HashSet<>();
        boolean plain = false;
        for (int i = 0; i < resources.size(); i++) {
            String text = resources.get(i).asString("");
            int slash = text.indexOf('/');
            if (slash < 0) {
                // Overwrite the flag: upstream checks only the last entry without a subresource for
                // overlap with "*".
                plain = !text.equals("*");
                continue;
            }
            String resource = text.substring(0, slash);
            String part = text.substring(slash + 1);
            if (wholes.contains(resource)) {
                reportWildcardOverlap(resource + "/*", text, path + "[" + i + "]", errors);
            }
            if (parts.contains(part)) {
                reportWildcardOverlap("*/" + part, text, path + "[" + i + "]", errors);
            }
            if (part.equals("*")) {
                wholes.add(resource);
            }
            if (resource.equals("*")) {
                parts.add(part);
            }
        }
        if (resources.size() > 1 && has(resources, "*/*")) {
            errors.invalidValue(
                    path, resources, "if '*/*' is present, must not specify other resources");
        }
        if (plain && has(resources, "*")) {
            errors.invalidValue(
                    path,
                    resources,
                    "if '*' is present, must not specify other resources without subresources");
        }
    }

    private static void reportWildcardOverlap(
            String wildcard, String text, String path, FieldErrors errors) {
        errors.invalid(
                path, text, "if '%s' is present, must not specify %s".formatted(wildcard, text));
    }
}
