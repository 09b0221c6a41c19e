package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.validation.Field;

import java.util.List;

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
    private record SchemaLocation(boolean root, String noDefaults, boolean inMetadata) {

        SchemaLocation below() {
            return new SchemaLocation(false, noDefaults, inMetadata);
        }

        SchemaLocation withoutDefaults(String reason) {
            return new SchemaLocation(root, reason, inMetadata);
        }

        SchemaLocation metadata() {
            return new SchemaLocation(root, noDefaults, true);
        }
    }

    private SchemaKeywordValidation() {}

    static void validate(Field schema) {
        validateSchema(schema, new SchemaLocation(true, "", false));
    }

    private static void validateSchema(Field schema, SchemaLocation location) {
        validateKeywords(schema, location);
        SchemaLocation below = location.below();
        Field properties = schema.get("properties");
        Field values = schema.get("additionalProperties");
        values.forbiddenIf(
                !properties.isEmpty() && (values.isObject() || values.is("false")),
                "additionalProperties and properties are mutual exclusive");
        if (values.isObject()) {
            validateSchema(
                    values,
                    location.inMetadata()
                            ? below.withoutDefaults(
                                    " inside additionalProperties applying to object metadata")
                            : below);
        }
        for (String name : properties.keys()) {
            validateSchema(properties.key(name), property(schema, name, location));
        }
        for (String list : List.of("allOf", "oneOf", "anyOf")) {
            schema.get(list).items().forEach(alternative -> validateSchema(alternative, below));
        }
        for (String each : List.of("not", "items")) {
            if (schema.get(each).isObject()) {
                validateSchema(schema.get(each), below);
            }
        }
        ListTypeValidation.validate(schema);
    }

    private static SchemaLocation property(Field schema, String name, SchemaLocation location) {
        SchemaLocation below = location.below();
        boolean resource = location.root() || schema.get("x-kubernetes-embedded-resource").flag();
        if (!resource || !List.of("metadata", "kind", "apiVersion").contains(name)) {
            return below;
        }
        return location.root()
                ? below.metadata().withoutDefaults(" in top-level " + name)
                : below.metadata();
    }

    private static void validateKeywords(Field schema, SchemaLocation location) {
        Field type = schema.get("type");
        if (!type.isEmpty()) {
            type.requireOneOf(TYPES);
        }
        type.forbiddenIf(
                type.is("null"), "type cannot be set to null, use nullable as an alternative");
        if (!location.noDefaults().isEmpty()) {
            schema.get("default").forbidIfSet("must not be set" + location.noDefaults());
        }
        for (String keyword : FORBIDDEN) {
            schema.get(keyword)
                    .forbiddenIf(
                            keyword.equals("dependencies")
                                    ? schema.has(keyword)
                                    : UnsupportedSchemaKeywords.isUsed(schema.value(), keyword),
                            keyword + " is not supported");
        }
        Field items = schema.get("items");
        items.forbiddenIf(
                items.value().isArray() && !items.isEmpty(),
                "items must be a schema object and not an array");
        Field embedded = schema.get("x-kubernetes-embedded-resource");
        embedded.forbiddenIf(
                location.inMetadata() && embedded.flag(),
                "must not be used inside of resource meta");
        schema.get("uniqueItems")
                .forbiddenIf(
                        schema.get("uniqueItems").flag(),
                        "uniqueItems cannot be set to true since the runtime complexity becomes"
                                + " quadratic");
        Field preserve = schema.get("x-kubernetes-preserve-unknown-fields");
        preserve.invalidIf(preserve.is("false"), "must be true or undefined");
    }
}
