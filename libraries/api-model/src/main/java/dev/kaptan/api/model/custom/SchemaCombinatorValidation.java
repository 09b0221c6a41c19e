package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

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
    static void validate(
            JsonNode schema,
            boolean skipAnyOf,
            boolean skipFirst,
            String path,
            FieldErrors fieldErrors) {
        for (String list : LISTS) {
            JsonNode alternatives = schema.path(list);
            for (int i = 0; i < alternatives.size(); i++) {
                if (!(skipAnyOf && list.equals("anyOf"))) {
                    boolean skip = skipFirst && list.equals("allOf") && i == 0;
                    String place = path + "." + list + "[" + i + "]";
                    validateAlternative(alternatives.get(i), skip, place, fieldErrors);
                }
            }
        }
        if (schema.path("not").isObject()) {
            validateAlternative(schema.get("not"), false, path + ".not", fieldErrors);
        }
    }

    private static void validateAlternative(
            JsonNode schema, boolean skipAnyOf, String path, FieldErrors fieldErrors) {
        validate(schema, skipAnyOf, false, path, fieldErrors);
        StructuralSchemaValidation.validatePattern(schema, path, fieldErrors);
        if (schema.path("items").isObject()) {
            validateAlternative(schema.get("items"), false, path + ".items", fieldErrors);
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            String place = path + ".properties[" + entry.getKey() + "]";
            validateAlternative(entry.getValue(), false, place, fieldErrors);
            if (entry.getKey().equals("metadata")) {
                fieldErrors.forbidden(place, "must not be specified in a nested context");
            }
        }
        STRUCTURAL_KEYWORDS.forEach((keyword, reason) -> {
            if (isSet(schema, keyword)) {
                fieldErrors.forbidden(path + "." + keyword, reason);
            }
        });
    }

    /**
     * Requires every field that appears inside the root schema's combinators to also be declared
     * outside them.
     */
    static void requireDeclared(JsonNode schema, String path, FieldErrors fieldErrors) {
        requireDeclared(schema, schema, path, path, fieldErrors);
    }

    private static boolean isSet(JsonNode schema, String keyword) {
        JsonNode value = schema.path(keyword);
        boolean off = value.isBoolean() && !value.booleanValue() && !keyword.equals("default");
        return !off && UnsupportedSchemaKeywords.isUsed(schema, keyword);
    }

    private static void requireDeclared(
            JsonNode rules,
            JsonNode schema,
            String schemaPath,
            String path,
            FieldErrors fieldErrors) {
        for (String list : LISTS) {
            JsonNode alternatives = rules.path(list);
            for (int i = 0; i < alternatives.size(); i++) {
                String place = path + "." + list + "[" + i + "]";
                requireChildrenDeclared(
                        alternatives.get(i), schema, schemaPath, place, fieldErrors);
            }
        }
        if (rules.path("not").isObject()) {
            requireChildrenDeclared(
                    rules.get("not"), schema, schemaPath, path + ".not", fieldErrors);
        }
    }

    private static void requireChildrenDeclared(
            JsonNode rules,
            JsonNode schema,
            String schemaPath,
            String path,
            FieldErrors fieldErrors) {
        if (schema instanceof MissingNode) {
            fieldErrors.required(schemaPath, "because it is defined in " + path);
            return;
        }
        requireDeclared(rules, schema, schemaPath, path, fieldErrors);
        if (rules.path("items").isObject()) {
            requireChildrenDeclared(
                    rules.get("items"),
                    schema.path("items"),
                    schemaPath + ".items",
                    path + ".items",
                    fieldErrors);
        }
        for (Map.Entry<String, JsonNode> entry : rules.path("properties").properties()) {
            String place = ".properties[" + entry.getKey() + "]";
            requireChildrenDeclared(
                    entry.getValue(),
                    schema.path("properties").path(entry.getKey()),
                    schemaPath + place,
                    path + place,
                    fieldErrors);
        }
    }
}
