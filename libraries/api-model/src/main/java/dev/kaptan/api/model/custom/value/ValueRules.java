package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * What a schema asks of values beyond their structure. Bounds that are not there are null.
 *
 * @param format empty where there is none, or none that is known
 */
record ValueRules(
        String format,
        List<String> required,
        List<JsonNode> enumeration,
        NumberRules numbers,
        @Nullable Long minLength,
        @Nullable Long maxLength,
        @Nullable Pattern pattern,
        @Nullable Long minItems,
        @Nullable Long maxItems,
        boolean uniqueItems,
        @Nullable Long minProperties,
        @Nullable Long maxProperties,
        List<SchemaNode> allOf,
        List<SchemaNode> anyOf,
        List<SchemaNode> oneOf,
        @Nullable SchemaNode not) {

    static ValueRules of(JsonNode json) {
        String pattern = json.path("pattern").asString("");
        String format = json.path("format").asString("");
        return new ValueRules(
                Formats.isKnown(json.path("type").asString(""), format) ? format : "",
                SchemaNode.texts(json.path("required")),
                json.path("enum").valueStream().toList(),
                NumberRules.of(json),
                count(json, "minLength"),
                count(json, "maxLength"),
                pattern.isEmpty() ? null : Patterns.compile(pattern),
                count(json, "minItems"),
                count(json, "maxItems"),
                SchemaNode.flag(json, "uniqueItems"),
                count(json, "minProperties"),
                count(json, "maxProperties"),
                schemas(json.path("allOf")),
                schemas(json.path("anyOf")),
                schemas(json.path("oneOf")),
                json.path("not").isObject() ? SchemaNode.of(json.get("not")) : null);
    }

    private static @Nullable Long count(JsonNode json, String name) {
        JsonNode value = json.path(name);
        return value.isNumber() ? Long.valueOf(value.asLong(0)) : null;
    }

    private static List<SchemaNode> schemas(JsonNode array) {
        return array.valueStream().map(SchemaNode::of).toList();
    }
}
