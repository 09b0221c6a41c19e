package dev.kaptan.api.model.custom;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Finds JSON Schema keywords that a structural schema may never use. */
final class UnsupportedSchemaKeywords {

    private static final List<String> KEYWORDS =
            List.of(
                    "id",
                    "$schema",
                    "$ref",
                    "patternProperties",
                    "dependencies",
                    "additionalItems",
                    "definitions");

    private static final List<String> POINTERS =
            List.of(
                    "$ref",
                    "additionalItems",
                    "additionalProperties",
                    "default",
                    "items",
                    "not",
                    "x-kubernetes-list-type",
                    "x-kubernetes-map-type");

    private UnsupportedSchemaKeywords() {}

    /** An empty {@code $ref} is forbidden, but does not keep a schema from being structural. */
    static boolean isEmptyReference(JsonNode schema, String keyword) {
        return keyword.equals("$ref") && schema.path(keyword).asString("").isEmpty();
    }

    /** Returns the error for the first unsupported keyword, or null if there is none. */
    static @Nullable String findError(JsonNode schema) {
        for (String keyword : KEYWORDS) {
            if (isUsed(schema, keyword) && !isEmptyReference(schema, keyword)) {
                return "OpenAPIV3Schema '"
                        + keyword.replace("$schema", "schema")
                        + "' is not supported";
            }
        }
        if (!schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(true)) {
            return "OpenAPIV3Schema 'x-kubernetes-preserve-unknown-fields' must be true or"
                    + " undefined";
        }
        if (schema.hasNonNull("items") && !schema.get("items").isObject()) {
            return "OpenAPIV3Schema 'items' must be a schema, but is an array";
        }
        for (JsonNode each : SubSchemas.of(schema)) {
            String found = findError(each);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Returns whether a keyword is present. An empty value counts only where upstream has a
     * pointer.
     */
    static boolean isUsed(JsonNode schema, String keyword) {
        JsonNode value = schema.path(keyword);
        if (POINTERS.contains(keyword)) {
            return schema.hasNonNull(keyword);
        }
        return value.isContainer()
                ? !value.isEmpty()
                : value.isBoolean() ? value.booleanValue() : !value.asString("").isEmpty();
    }

    /** Like {@link #isUsed}, but an empty list or map that decoding has kept counts too. */
    static boolean isPresent(JsonNode schema, String keyword) {
        return schema.path(keyword).isContainer() || isUsed(schema, keyword);
    }
}
