package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.Re2Patterns;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.GoStrings;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Validates that a schema is <a
 * href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema">structural</a>:
 * every subschema has a type, and combinators such as {@code anyOf} only restrict fields that are
 * declared outside them.
 */
final class StructuralSchemaValidation {

    private static final JsonNode INT_OR_STRING =
            Json.parse("[{\"type\": \"integer\"}, {\"type\": \"string\"}]");

    private static final List<String> ALLOWED_IN_METADATA =
            List.of("type", "properties", "default", "example", "externalDocs");

    private enum SchemaLevel {
        ROOT("must not be empty at the root"),
        ITEM("must not be empty for specified array items"),
        FIELD("must not be empty for specified object fields");

        final String untyped;

        SchemaLevel(String untyped) {
            this.untyped = untyped;
        }
    }

    private final FieldErrors fieldErrors = new FieldErrors();

    private StructuralSchemaValidation() {}

    /** Validates that a schema is structural, and returns the errors sorted by field path. */
    static List<Cause> validate(JsonNode schema, String path) {
        var rules = new StructuralSchemaValidation();
        rules.validateNode(schema, SchemaLevel.ROOT, path);
        SchemaCombinatorValidation.requireDeclared(schema, path, rules.fieldErrors);
        return rules.fieldErrors.causes().stream()
                .sorted(Comparator.comparing(cause -> cause.field() + ": " + cause.message()))
                .toList();
    }

    private static boolean flag(JsonNode schema, String name) {
        return schema.path(name).asBoolean(false);
    }

    private void validateNode(JsonNode schema, SchemaLevel level, String path) {
        String type = schema.path("type").asString("");
        JsonNode items = schema.path("items");
        if (items.isObject()) {
            validateNode(items, SchemaLevel.ITEM, path + ".items");
        } else if (type.equals("array")) {
            fieldErrors.required(path + ".items", "must be specified");
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            validateNode(
                    entry.getValue(),
                    SchemaLevel.FIELD,
                    path + ".properties[" + entry.getKey() + "]");
        }
        validateAdditionalProperties(schema, level, path);
        validateExtensions(schema, path);
        validateCombinators(schema, path);
        validateType(schema, type, level, path);
        if (level == SchemaLevel.ROOT || flag(schema, "x-kubernetes-embedded-resource")) {
            validateResourceFields(schema.path("properties"), level, path);
        }
    }

    private void validateAdditionalProperties(JsonNode schema, SchemaLevel level, String path) {
        JsonNode values = schema.path("additionalProperties");
        String field = path + ".additionalProperties";
        if (values.isMissingNode() || values.isNull()) {
            return;
        }
        if (level == SchemaLevel.ROOT) {
            fieldErrors.forbidden(field, "must not be used at the root");
        }
        if (flag(schema, "x-kubernetes-embedded-resource")) {
            fieldErrors.forbidden(
                    field, "must not be used if x-kubernetes-embedded-resource is set");
        }
        if (values.isObject()) {
            validateNode(values, SchemaLevel.FIELD, field);
        }
    }

    private void validateExtensions(JsonNode schema, String path) {
        if (flag(schema, "x-kubernetes-int-or-string")) {
            for (String other :
                    List.of(
                            "x-kubernetes-preserve-unknown-fields",
                            "x-kubernetes-embedded-resource")) {
                if (flag(schema, other)) {
                    fieldErrors.invalidValue(
                            path + "." + other,
                            "true",
                            "must be false if x-kubernetes-int-or-string is true");
                }
            }
        }
        if (flag(schema, "x-kubernetes-embedded-resource")
                && !flag(schema, "x-kubernetes-preserve-unknown-fields")
                && schema.path("properties").isEmpty()) {
            fieldErrors.required(
                    path + ".properties",
                    "must not be empty if x-kubernetes-embedded-resource is true without"
                            + " x-kubernetes-preserve-unknown-fields");
        }
    }

    /**
     * Validates {@code anyOf} and the other combinators, exempting the two standard int-or-string
     * patterns.
     */
    private void validateCombinators(JsonNode schema, String path) {
        boolean any = schema.path("anyOf").equals(INT_OR_STRING);
        boolean first = schema.path("allOf").path(0).path("anyOf").equals(INT_OR_STRING);
        SchemaCombinatorValidation.validate(schema, any, first, path, fieldErrors);
        validatePattern(schema, path, fieldErrors);
    }

    static void validatePattern(JsonNode schema, String path, FieldErrors fieldErrors) {
        String pattern = schema.path("pattern").asString("");
        try {
            Re2Patterns.compile(pattern);
        } catch (IllegalArgumentException e) {
            fieldErrors.invalid(
                    path + ".pattern",
                    pattern,
                    "must be a valid regular expression, but isn't: " + e.getMessage());
        }
    }

    private void validateType(JsonNode schema, String type, SchemaLevel level, String path) {
        String field = path + ".type";
        if (flag(schema, "x-kubernetes-embedded-resource") && !type.equals("object")) {
            String detail = "must be object if x-kubernetes-embedded-resource is true";
            if (type.isEmpty()) {
                fieldErrors.required(field, detail);
            } else {
                fieldErrors.invalid(field, type, detail);
            }
        } else if (type.isEmpty()
                && !flag(schema, "x-kubernetes-int-or-string")
                && !flag(schema, "x-kubernetes-preserve-unknown-fields")) {
            fieldErrors.required(field, level.untyped);
        }
        if (level == SchemaLevel.ROOT && !type.isEmpty() && !type.equals("object")) {
            fieldErrors.invalid(field, type, "must be object at the root");
        }
    }

    private void validateResourceFields(JsonNode properties, SchemaLevel level, String path) {
        Map<String, String> types =
                Map.of("kind", "string", "apiVersion", "string", "metadata", "object");
        types.forEach((name, type) -> {
            JsonNode found = properties.path(name).path("type");
            if (properties.has(name) && !found.asString("").equals(type)) {
                fieldErrors.invalidValue(
                        path + ".properties[" + name + "].type",
                        GoStrings.quote(found.asString("")),
                        "must be " + type);
            }
        });
        JsonNode metadata = properties.path("metadata");
        if (level == SchemaLevel.ROOT && !restrictsOnlyNames(metadata)) {
            fieldErrors.forbidden(
                    path + ".properties[metadata]",
                    "must not specify anything other than name and generateName, but metadata is"
                            + " implicitly specified");
        }
    }

    /**
     * Returns whether the {@code metadata} schema restricts only {@code name} and {@code
     * generateName}.
     */
    private static boolean restrictsOnlyNames(JsonNode metadata) {
        List<String> names = List.of("name", "generateName");
        return metadata.path("properties").propertyNames().stream().allMatch(names::contains)
                && metadata.propertyNames().stream()
                        .allMatch(keyword ->
                                ALLOWED_IN_METADATA.contains(keyword)
                                        || UnsupportedSchemaKeywords.isEmptyReference(
                                                metadata, keyword)
                                        || !UnsupportedSchemaKeywords.isUsed(metadata, keyword));
    }
}
