package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.ErrorValueFormatter;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

/** Rejects schema keywords that upstream forbids entirely or in certain positions. */
final class SchemaKeywordValidation {

    private static final List<String> TYPES =
            List.of("array", "boolean", "integer", "number", "object", "string");
    private static final List<String> FORBIDDEN =
            List.of(
                    "id",
                    "additionalItems",
                    "patternProperties",
                    "definitions",
                    "dependencies",
                    "$ref");

    /**
     * The position of a subschema in a CRD schema.
     *
     * @param noDefaults why defaults are not allowed here, or empty if they are
     * @param inMetadata whether it is within {@code apiVersion}, {@code kind} or {@code metadata}
     */
    private record SchemaLocation(
            String path, boolean root, String noDefaults, boolean inMetadata) {

        SchemaLocation of(String step) {
            return new SchemaLocation(path + step, false, noDefaults, inMetadata);
        }

        SchemaLocation withoutDefaults(String reason) {
            return new SchemaLocation(path, root, reason, inMetadata);
        }

        SchemaLocation metadata() {
            return new SchemaLocation(path, root, noDefaults, true);
        }
    }

    private final FieldErrors fieldErrors = new FieldErrors();

    private SchemaKeywordValidation() {}

    static List<Cause> validate(JsonNode schema, String path) {
        var rules = new SchemaKeywordValidation();
        rules.validateSchema(schema, new SchemaLocation(path, true, "", false));
        return rules.fieldErrors.causes();
    }

    private void validateSchema(JsonNode schema, SchemaLocation schemaLocation) {
        validateKeywords(schema, schemaLocation);
        JsonNode values = schema.path("additionalProperties");
        if (!schema.path("properties").isEmpty()
                && (values.isObject() || values.isBoolean() && !values.booleanValue())) {
            fieldErrors.forbidden(
                    schemaLocation.path() + ".additionalProperties",
                    "additionalProperties and properties are mutual exclusive");
        }
        if (values.isObject()) {
            SchemaLocation below = schemaLocation.of(".additionalProperties");
            validateSchema(
                    values,
                    schemaLocation.inMetadata()
                            ? below.withoutDefaults(
                                    " inside additionalProperties applying to object metadata")
                            : below);
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            validateSchema(entry.getValue(), property(schema, entry.getKey(), schemaLocation));
        }
        for (String list : List.of("allOf", "oneOf", "anyOf")) {
            JsonNode alternatives = schema.path(list);
            for (int i = 0; i < alternatives.size(); i++) {
                validateSchema(alternatives.get(i), schemaLocation.of("." + list + "[" + i + "]"));
            }
        }
        for (String each : List.of("not", "items")) {
            if (schema.path(each).isObject()) {
                validateSchema(schema.get(each), schemaLocation.of("." + each));
            }
        }
        ListTypeValidation.validate(schema, schemaLocation.path(), fieldErrors);
    }

    private static SchemaLocation property(
            JsonNode schema, String name, SchemaLocation schemaLocation) {
        SchemaLocation below = schemaLocation.of(".properties[" + name + "]");
        boolean resource =
                schemaLocation.root()
                        || schema.path("x-kubernetes-embedded-resource").asBoolean(false);
        if (!resource || !List.of("metadata", "kind", "apiVersion").contains(name)) {
            return below;
        }
        return schemaLocation.root()
                ? below.metadata().withoutDefaults(" in top-level " + name)
                : below.metadata();
    }

    private void validateKeywords(JsonNode schema, SchemaLocation schemaLocation) {
        JsonNode type = schema.path("type");
        if (!type.asString("").isEmpty() && !TYPES.contains(type.asString())) {
            fieldErrors.notSupportedValue(
                    schemaLocation.path() + ".type", ErrorValueFormatter.format(type), TYPES);
        }
        if (type.asString("").equals("null")) {
            fieldErrors.forbidden(
                    schemaLocation.path() + ".type",
                    "type cannot be set to null, use nullable as an alternative");
        }
        if (schema.hasNonNull("default") && !schemaLocation.noDefaults().isEmpty()) {
            fieldErrors.forbidden(
                    schemaLocation.path() + ".default",
                    "must not be set" + schemaLocation.noDefaults());
        }
        for (String keyword : FORBIDDEN) {
            if (UnsupportedSchemaKeywords.isUsed(schema, keyword)) {
                fieldErrors.forbidden(
                        schemaLocation.path() + "." + keyword, keyword + " is not supported");
            }
        }
        if (schema.path("items").isArray() && !schema.path("items").isEmpty()) {
            fieldErrors.forbidden(
                    schemaLocation.path() + ".items",
                    "items must be a schema object and not an array");
        }
        validateExtensions(schema, schemaLocation);
    }

    private void validateExtensions(JsonNode schema, SchemaLocation schemaLocation) {
        if (schemaLocation.inMetadata()
                && schema.path("x-kubernetes-embedded-resource").asBoolean(false)) {
            fieldErrors.forbidden(
                    schemaLocation.path() + ".x-kubernetes-embedded-resource",
                    "must not be used inside of resource meta");
        }
        if (schema.path("uniqueItems").asBoolean(false)) {
            fieldErrors.forbidden(
                    schemaLocation.path() + ".uniqueItems",
                    "uniqueItems cannot be set to true since the runtime complexity becomes"
                            + " quadratic");
        }
        JsonNode preserve = schema.path("x-kubernetes-preserve-unknown-fields");
        if (preserve.isBoolean() && !preserve.booleanValue()) {
            fieldErrors.invalidValue(
                    schemaLocation.path() + ".x-kubernetes-preserve-unknown-fields",
                    "false",
                    "must be true or undefined");
        }
    }
}
