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

    private UnsupportedSchemaKeywords() {}

    /** Returns the error for the first unsupported keyword, or null if there is none. */
    static @Nullable String findError(JsonNode schema) {
        for (String keyword : KEYWORDS) {
            if (isUsed(schema, keyword)) {
                return "OpenAPIV3Schema '"
                        + keyword.replace("$schema", "schema")
                        + "' is not supported";
            }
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

    /** Upstream tells an empty value from an absent one only for some keywords. */
    static boolean isUsed(JsonNode schema, String keyword) {
        return List.of("$ref", "dependencies", "additionalItems").contains(keyword)
                ? schema.hasNonNull(keyword)
                : isPresent(schema.path(keyword));
    }

    static boolean isPresent(JsonNode value) {
        return value.isContainer() ? !value.isEmpty() : !value.asString("").isEmpty();
    }
}
