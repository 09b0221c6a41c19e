package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates the operations and resources that a webhook or admission policy matches. */
final class AdmissionRuleValidation {

    private static final List<String> OPERATIONS =
            List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");
    private static final int MAX_CONDITIONS = 64;

    private AdmissionRuleValidation() {}

    /** Validates one rule. */
    static void validate(Field rule) {
        validateWildcardList(rule.get("operations"), "operations");
        rule.get("operations").items().forEach(operation -> operation.requireOneOf(OPERATIONS));
        validateWildcardList(rule.get("apiGroups"), "API groups");
        validateWildcardList(rule.get("apiVersions"), "API versions");
        rule.get("apiVersions").items().forEach(Field::require);
        validateResources(rule.get("resources"));
    }

    /** Validates the match conditions of webhooks and policies, except for their expressions. */
    static void validateMatchConditions(Field conditions) {
        conditions.limitItems(MAX_CONDITIONS);
        var names = new HashSet<String>();
        for (Field condition : conditions.items()) {
            condition.get("name").checkIfNotEmpty(NameValidation::qualifiedName);
            condition.get("name").requireNew(names);
        }
    }

    private static void validateWildcardList(Field values, String what) {
        values.require();
        values.invalidIf(
                values.size() > 1 && values.texts().contains("*"),
                "if '*' is present, must not specify other " + what);
    }

    private static void validateResources(Field resources) {
        resources.require();
        resources.items().forEach(Field::require);
        Set<String> wholes = new HashSet<>();
        Set<String> parts = new HashSet<>();
        boolean plain = false;
        for (Field entry : resources.items()) {
            String text = entry.text();
            int slash = text.indexOf('/');
            if (slash < 0) {
                // Overwrite the flag: upstream checks only the last entry without a subresource for
                // overlap with "*".
                plain = !text.equals("*");
                continue;
            }
            String resource = text.substring(0, slash);
            String part = text.substring(slash + 1);
            String overlap = "if '%s' is present, must not specify %s";
            entry.invalidIf(wholes.contains(resource), overlap.formatted(resource + "/*", text));
            entry.invalidIf(parts.contains(part), overlap.formatted("*/" + part, text));
            if (part.equals("*")) {
                wholes.add(resource);
            }
            if (resource.equals("*")) {
                parts.add(part);
            }
        }
        resources.invalidIf(
                resources.size() > 1 && resources.texts().contains("*/*"),
                "if '*/*' is present, must not specify other resources");
        resources.invalidIf(
                plain && resources.texts().contains("*"),
                "if '*' is present, must not specify other resources without subresources");
    }
}
