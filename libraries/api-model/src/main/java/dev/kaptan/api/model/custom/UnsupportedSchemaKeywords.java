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
            if (isPresent(schema.path(keyword))) {
                return "OpenAPIV3Schema '"
                        + keyword.replace("$schema", "schema")
                        + "' is not supported";
            }
        }
        if (schema.path("items").isArray()) {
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

    static boolean isPresent(JsonNode value) {
        return value.isContainer() ? !value.isEmpty() : !value.asString("").isEmpty();
    }
}
