package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rules of the operations and resources that a webhook or a policy is about. */
final class AdmissionRuleValidation {

    private static final List<String> OPERATIONS =
            List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");
    private static final int MOST_CONDITIONS = 64;

    private AdmissionRuleValidation() {}

    /**
     * @param path of the rule, with a dot at its end
     */
    static void check(ObjectNode rule, String path, FieldErrors errors) {
        JsonNode operations = rule.path("operations");
        list(operations, path + "operations", "operations", errors);
        for (int i = 0; i < operations.size(); i++) {
            String operation = operations.get(i).asString("");
            if (!OPERATIONS.contains(operation)) {
                errors.notSupported(path + "operations[" + i + "]", operation, OPERATIONS);
            }
        }
        list(rule.path("apiGroups"), path + "apiGroups", "API groups", errors);
        JsonNode versions = rule.path("apiVersions");
        list(versions, path + "apiVersions", "API versions", errors);
        requireEach(versions, path + "apiVersions", errors);
        resources(rule.path("resources"), path + "resources", errors);
    }

    /** Conditions of webhooks and policies but for their expressions. */
    static void conditions(List<ObjectNode> conditions, String path, FieldErrors errors) {
        if (conditions.size() > MOST_CONDITIONS) {
            errors.tooMany(path, conditions.size(), MOST_CONDITIONS);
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

    private static void list(JsonNode values, String path, String what, FieldErrors errors) {
        if (values.isEmpty()) {
            errors.required(path);
        } else if (values.size() > 1 && has(values, "*")) {
            errors.invalidValue(path, values, "if '*' is present, must not specify other " + what);
        }
    }

    private static boolean has(JsonNode values, String wanted) {
        return values.valueStream().anyMatch(value -> value.asString("").equals(wanted));
    }

    private static void requireEach(JsonNode values, String path, FieldErrors errors) {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).asString("").isEmpty()) {
                errors.required(path + "[" + i + "]");
            }
        }
    }

    private static void resources(JsonNode resources, String path, FieldErrors errors) {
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
                // As upstream, which only remembers the last one.
                plain = !text.equals("*");
                continue;
            }
            String resource = text.substring(0, slash);
            String part = text.substring(slash + 1);
            if (wholes.contains(resource)) {
                present(resource + "/*", text, path + "[" + i + "]", errors);
            }
            if (parts.contains(part)) {
                present("*/" + part, text, path + "[" + i + "]", errors);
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

    private static void present(String wildcard, String text, String path, FieldErrors errors) {
        errors.invalid(
                path, text, "if '%s' is present, must not specify %s".formatted(wildcard, text));
    }
}
