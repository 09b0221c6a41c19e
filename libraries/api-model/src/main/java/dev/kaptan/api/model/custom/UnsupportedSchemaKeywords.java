package dev.kaptan.api.model.custom;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Keywords of JSON Schema that a structural schema cannot have at all. */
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

    /** What is wrong with the first place that has one; null where none has. */
    static @Nullable String in(JsonNode schema) {
        for (String keyword : KEYWORDS) {
            if (isThere(schema.path(keyword))) {
                return "OpenAPIV3Schema '"
                        + keyword.replace("$schema", "schema")
                        + "' is not supported";
            }
        }
        if (schema.path("items").isArray()) {
            return "OpenAPIV3Schema 'items' must be a schema, but is an array";
        }
        for (JsonNode each : SubSchemas.of(schema)) {
            String found = in(each);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    static boolean isThere(JsonNode value) {
        return value.isContainer() ? !value.isEmpty() : !value.asString("").isEmpty();
    }
}
