package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * A schema's constraints on values, other than their structure. Absent bounds are null.
 *
 * @param format empty if it is absent or unknown
 */
record ValueConstraints(
        String format,
        List<String> required,
        List<JsonNode> enumeration,
        NumberConstraints numbers,
        @Nullable Long minLength,
        @Nullable Long maxLength,
        @Nullable Pattern pattern,
        @Nullable Long minItems,
        @Nullable Long maxItems,
        boolean uniqueItems,
        @Nullable Long minProperties,
        @Nullable Long maxProperties,
        List<StructuralSchema> allOf,
        List<StructuralSchema> anyOf,
        List<StructuralSchema> oneOf,
        @Nullable StructuralSchema not) {

    static ValueConstraints of(JsonNode json) {
        String pattern = json.path("pattern").asString("");
        String format = json.path("format").asString("");
        return new ValueConstraints(
                OpenApiValueFormats.isKnown(json.path("type").asString(""), format) ? format : "",
                Json.strings(json.path("required")),
                json.path("enum").valueStream().toList(),
                NumberConstraints.of(json),
                count(json, "minLength"),
                count(json, "maxLength"),
                pattern.isEmpty() ? null : Re2Patterns.compile(pattern),
                count(json, "minItems"),
                count(json, "maxItems"),
                StructuralSchema.flag(json, "uniqueItems"),
                count(json, "minProperties"),
                count(json, "maxProperties"),
                schemas(json.path("allOf")),
                schemas(json.path("anyOf")),
                schemas(json.path("oneOf")),
                json.path("not").isObject() ? StructuralSchema.of(json.get("not")) : null);
    }

    private static @Nullable Long count(JsonNode json, String name) {
        JsonNode value = json.path(name);
        return value.isNumber() ? Long.valueOf(value.asLong(0)) : null;
    }

    private static List<StructuralSchema> schemas(JsonNode array) {
        return array.valueStream().map(StructuralSchema::of).toList();
    }
}
