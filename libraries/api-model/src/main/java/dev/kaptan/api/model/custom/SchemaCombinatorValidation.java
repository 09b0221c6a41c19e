package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

/**
 * Validates the combinators in a CRD schema: {@code anyOf}, {@code allOf}, {@code oneOf} and {@code
 * not}.
 */
final class SchemaCombinatorValidation {

    private static final List<String> LISTS = List.of("anyOf", "allOf", "oneOf");

    /**
     * The keywords that are forbidden inside combinators such as {@code anyOf}, with upstream's
     * messages.
     */
    private static final Map<String, String> STRUCTURAL_KEYWORDS =
            Map.ofEntries(
                    Map.entry("type", "must be empty to be structural"),
                    Map.entry("additionalProperties", "must be undefined to be structural"),
                    Map.entry("default", "must be undefined to be structural"),
                    Map.entry("title", "must be empty to be structural"),
                    Map.entry("description", "must be empty to be structural"),
                    Map.entry("nullable", "must be false to be structural"),
                    Map.entry(
                            "x-kubernetes-preserve-unknown-fields",
                            "must be false to be structural"),
                    Map.entry("x-kubernetes-embedded-resource", "must be false to be structural"),
                    Map.entry("x-kubernetes-int-or-string", "must be false to be structural"),
                    Map.entry("x-kubernetes-validations", "must be empty to be structural"),
                    Map.entry("x-kubernetes-list-map-keys", "must be empty to be structural"),
                    Map.entry("x-kubernetes-list-type", "must be undefined to be structural"),
                    Map.entry("x-kubernetes-map-type", "must be undefined to be structural"));

    private SchemaCombinatorValidation() {}

    /**
     * Validates a schema's combinators. An {@code anyOf} that only lists the two int-or-string
     * types is exempt.
     *
     * @param skipAnyOf whether the schema's own {@code anyOf} is exempt
     * @param skipFirst whether the {@code anyOf} in the first {@code allOf} entry is exempt
     */
    static void validate(Field schema, boolean skipAnyOf, boolean skipFirst) {
        for (String list : LISTS) {
            Field alternatives = schema.get(list);
            for (int i = 0; i < alternatives.size(); i++) {
                if (!(skipAnyOf && list.equals("anyOf"))) {
                    validateAlternative(
                            alternatives.item(i), skipFirst && list.equals("allOf") && i == 0);
                }
            }
        }
        if (schema.get("not").isObject()) {
            validateAlternative(schema.get("not"), false);
        }
    }

    private static void validateAlternative(Field schema, boolean skipAnyOf) {
        validate(schema, skipAnyOf, false);
        StructuralSchemaValidation.validatePattern(schema.get("pattern"));
        if (schema.get("items").isObject()) {
            validateAlternative(schema.get("items"), false);
        }
        Field properties = schema.get("properties");
        for (String name : properties.keys()) {
            validateAlternative(properties.key(name), false);
            properties
                    .key(name)
                    .forbiddenIf(
                            name.equals("metadata"), "must not be specified in a nested context");
        }
        STRUCTURAL_KEYWORDS.forEach((keyword, reason) ->
                schema.get(keyword).forbiddenIf(isSet(schema.value(), keyword), reason));
    }

    /**
     * Requires every field that appears inside the root schema's combinators to also be declared
     * outside them.
     */
    static void requireDeclared(Field schema) {
        requireDeclared(schema, schema);
    }

    private static boolean isSet(JsonNode schema, String keyword) {
        JsonNode value = schema.path(keyword);
        boolean off = value.isBoolean() && !value.booleanValue() && !keyword.equals("default");
        return !off && UnsupportedSchemaKeywords.isUsed(schema, keyword);
    }

    private static void requireDeclared(Field rules, Field schema) {
        for (String list : LISTS) {
            rules.get(list).items().forEach(each -> requireChildrenDeclared(each, schema));
        }
        if (rules.get("not").isObject()) {
            requireChildrenDeclared(rules.get("not"), schema);
        }
    }

    private static void requireChildrenDeclared(Field rules, Field schema) {
        if (schema.value().isMissingNode()) {
            schema.required("because it is defined in " + rules.path());
            return;
        }
        requireDeclared(rules, schema);
        if (rules.get("items").isObject()) {
            requireChildrenDeclared(rules.get("items"), schema.get("items"));
        }
        for (String name : rules.get("properties").keys()) {
            requireChildrenDeclared(
                    rules.get("properties").key(name), schema.get("properties").key(name));
        }
    }
}
