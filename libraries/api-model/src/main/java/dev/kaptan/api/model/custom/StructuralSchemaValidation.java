package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.Re2Patterns;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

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

    private static final String EMBEDDED = "x-kubernetes-embedded-resource";
    private static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";

    private static final JsonNode INT_OR_STRING =
            Json.parse("[{\"type\": \"integer\"}, {\"type\": \"string\"}]");

    /** {@code dependencies} has an error of its own. */
    private static final List<String> ALLOWED_IN_METADATA =
            List.of("type", "properties", "default", "dependencies");

    private enum SchemaLevel {
        ROOT("must not be empty at the root"),
        ITEM("must not be empty for specified array items"),
        FIELD("must not be empty for specified object fields");

        final String untyped;

        SchemaLevel(String untyped) {
            this.untyped = untyped;
        }
    }

    private StructuralSchemaValidation() {}

    /** Validates that a schema is structural, and returns the errors sorted by field path. */
    static List<Cause> validate(Field root) {
        Field schema = root.detached();
        validateNode(schema, SchemaLevel.ROOT);
        SchemaCombinatorValidation.requireDeclared(schema);
        return schema.causes().stream()
                .sorted(Comparator.comparing(cause -> cause.field() + ": " + cause.message()))
                .toList();
    }

    private static void validateNode(Field schema, SchemaLevel level) {
        Field items = schema.get("items");
        if (items.isObject()) {
            validateNode(items, SchemaLevel.ITEM);
        } else {
            items.requiredIf(schema.get("type").is("array"), "must be specified");
        }
        Field properties = schema.get("properties");
        properties.keys().forEach(name -> validateNode(properties.key(name), SchemaLevel.FIELD));
        validateAdditionalProperties(schema, level);
        validateExtensions(schema);
        SchemaCombinatorValidation.validate(
                schema,
                schema.get("anyOf").value().equals(INT_OR_STRING),
                schema.get("allOf").item(0).get("anyOf").value().equals(INT_OR_STRING));
        validatePattern(schema.get("pattern"));
        validateType(schema, level);
        if (level == SchemaLevel.ROOT || schema.get(EMBEDDED).flag()) {
            validateResourceFields(properties, level);
        }
    }

    private static void validateAdditionalProperties(Field schema, SchemaLevel level) {
        Field values = schema.get("additionalProperties");
        if (values.isSet()) {
            values.forbiddenIf(level == SchemaLevel.ROOT, "must not be used at the root");
            values.forbiddenIf(
                    schema.get(EMBEDDED).flag(),
                    "must not be used if x-kubernetes-embedded-resource is set");
        }
        if (values.isObject()) {
            validateNode(values, SchemaLevel.FIELD);
        }
    }

    private static void validateExtensions(Field schema) {
        Field preserve = schema.get(PRESERVE);
        Field embedded = schema.get(EMBEDDED);
        if (schema.get("x-kubernetes-int-or-string").flag()) {
            for (Field other : List.of(preserve, embedded)) {
                other.invalidIf(
                        other.flag(), "must be false if x-kubernetes-int-or-string is true");
            }
        }
        if (embedded.flag() && !preserve.flag()) {
            schema.get("properties")
                    .require(
                            "must not be empty if x-kubernetes-embedded-resource is true without"
                                    + " x-kubernetes-preserve-unknown-fields");
        }
    }

    static void validatePattern(Field pattern) {
        try {
            Re2Patterns.compile(pattern.text());
        } catch (IllegalArgumentException e) {
            pattern.invalid("must be a valid regular expression, but isn't: " + e.getMessage());
        }
    }

    private static void validateType(Field schema, SchemaLevel level) {
        Field type = schema.get("type");
        if (schema.get(EMBEDDED).flag()) {
            ListTypeValidation.requireValue(
                    type, "object", "must be object if x-kubernetes-embedded-resource is true");
        } else if (!schema.get("x-kubernetes-int-or-string").flag()
                && !schema.get(PRESERVE).flag()) {
            type.require(level.untyped);
        }
        type.invalidIf(
                level == SchemaLevel.ROOT && !type.isEmpty() && !type.is("object"),
                "must be object at the root");
    }

    private static void validateResourceFields(Field properties, SchemaLevel level) {
        Map.of("kind", "string", "apiVersion", "string", "metadata", "object")
                .forEach((name, type) -> {
                    Field found = properties.key(name).get("type").or("");
                    found.invalidIf(properties.has(name) && !found.is(type), "must be " + type);
                });
        Field metadata = properties.key("metadata");
        metadata.forbiddenIf(
                level == SchemaLevel.ROOT && !restrictsOnlyNames(metadata.value()),
                "must not specify anything other than name and generateName, but metadata is"
                        + " implicitly specified");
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
                                        || !UnsupportedSchemaKeywords.isPresent(metadata, keyword));
    }
}
