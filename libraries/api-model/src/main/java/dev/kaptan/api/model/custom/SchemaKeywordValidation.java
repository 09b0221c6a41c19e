package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

/** Keywords of schemas that upstream forbids, or allows in some places only. */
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
     * Where a schema stands.
     *
     * @param noDefaults why defaults are not allowed here; empty where they are
     * @param inMetadata whether it describes type or metadata of an object
     */
    private record SchemaLocation(String path, boolean root, String noDefaults, boolean inMetadata) {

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

    private final SchemaFieldErrors faults = new SchemaFieldErrors();

    private SchemaKeywordValidation() {}

    static List<Cause> check(JsonNode schema, String path) {
        var rules = new SchemaKeywordValidation();
        rules.schema(schema, new SchemaLocation(path, true, "", false));
        return rules.faults.causes();
    }

    private void schema(JsonNode schema, SchemaLocation place) {
        keywords(schema, place);
        JsonNode values = schema.path("additionalProperties");
        if (!schema.path("properties").isEmpty()
                && (values.isObject() || values.isBoolean() && !values.booleanValue())) {
            faults.forbidden(
                    place.path() + ".additionalProperties",
                    "additionalProperties and properties are mutual exclusive");
        }
        if (values.isObject()) {
            SchemaLocation below = place.of(".additionalProperties");
            schema(
                    values,
                    place.inMetadata()
                            ? below.withoutDefaults(
                                    " inside additionalProperties applying to object metadata")
                            : below);
        }
        for (Map.Entry<String, JsonNode> entry : schema.path("properties").properties()) {
            schema(entry.getValue(), property(schema, entry.getKey(), place));
        }
        for (String list : List.of("allOf", "oneOf", "anyOf")) {
            JsonNode alternatives = schema.path(list);
            for (int i = 0; i < alternatives.size(); i++) {
                schema(alternatives.get(i), place.of("." + list + "[" + i + "]"));
            }
        }
        for (String each : List.of("not", "items")) {
            if (schema.path(each).isObject()) {
                schema(schema.get(each), place.of("." + each));
            }
        }
        ListTypeValidation.check(schema, place.path(), faults);
    }

    private static SchemaLocation property(JsonNode schema, String name, SchemaLocation place) {
        SchemaLocation below = place.of(".properties[" + name + "]");
        boolean resource =
                place.root() || schema.path("x-kubernetes-embedded-resource").asBoolean(false);
        if (!resource || !List.of("metadata", "kind", "apiVersion").contains(name)) {
            return below;
        }
        return place.root()
                ? below.metadata().withoutDefaults(" in top-level " + name)
                : below.metadata();
    }

    private void keywords(JsonNode schema, SchemaLocation place) {
        JsonNode type = schema.path("type");
        if (!type.asString("").isEmpty() && !TYPES.contains(type.asString())) {
            faults.notSupported(place.path() + ".type", type, TYPES);
        }
        if (type.asString("").equals("null")) {
            faults.forbidden(
                    place.path() + ".type",
                    "type cannot be set to null, use nullable as an alternative");
        }
        if (schema.hasNonNull("default") && !place.noDefaults().isEmpty()) {
            faults.forbidden(place.path() + ".default", "must not be set" + place.noDefaults());
        }
        for (String keyword : FORBIDDEN) {
            if (UnsupportedSchemaKeywords.isThere(schema.path(keyword))) {
                faults.forbidden(place.path() + "." + keyword, keyword + " is not supported");
            }
        }
        if (schema.path("items").isArray() && !schema.path("items").isEmpty()) {
            faults.forbidden(
                    place.path() + ".items", "items must be a schema object and not an array");
        }
        extensions(schema, place);
    }

    private void extensions(JsonNode schema, SchemaLocation place) {
        if (place.inMetadata() && schema.path("x-kubernetes-embedded-resource").asBoolean(false)) {
            faults.forbidden(
                    place.path() + ".x-kubernetes-embedded-resource",
                    "must not be used inside of resource meta");
        }
        if (schema.path("uniqueItems").asBoolean(false)) {
            faults.forbidden(
                    place.path() + ".uniqueItems",
                    "uniqueItems cannot be set to true since the runtime complexity becomes"
                            + " quadratic");
        }
        JsonNode preserve = schema.path("x-kubernetes-preserve-unknown-fields");
        if (preserve.isBoolean() && !preserve.booleanValue()) {
            faults.invalidShown(
                    place.path() + ".x-kubernetes-preserve-unknown-fields",
                    "false",
                    "must be true or undefined");
        }
    }
}
