package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One place of a schema, ready for use: patterns are compiled, bounds are numbers.
 *
 * @param type empty where the schema says none
 * @param defaultValue null where there is none
 * @param properties the declared fields
 * @param open whether {@code additionalProperties} is there: fields that are not declared are kept
 * @param closed whether it is {@code false}, by which validation refuses such fields
 * @param values the schema of such fields; null where they may be anything
 * @param listType {@code set}, {@code map}, {@code atomic} or empty
 * @param rules what values have to fulfil beyond their type
 */
public record StructuralSchema(
        String type,
        boolean nullable,
        boolean intOrString,
        boolean preservesUnknownFields,
        boolean embeddedResource,
        @Nullable JsonNode defaultValue,
        Map<String, StructuralSchema> properties,
        @Nullable StructuralSchema items,
        boolean open,
        boolean closed,
        @Nullable StructuralSchema values,
        String listType,
        List<String> listMapKeys,
        ValueConstraints rules) {

    /** A schema that says nothing. */
    static final StructuralSchema ANYTHING = of(JsonNodeFactory.instance.objectNode());

    /**
     * Reads a schema that has been accepted.
     *
     * @throws IllegalArgumentException where a pattern cannot be read
     */
    public static StructuralSchema of(JsonNode json) {
        JsonNode additional = json.path("additionalProperties");
        JsonNode defaultValue = json.get("default");
        return new StructuralSchema(
                json.path("type").asString(""),
                flag(json, "nullable"),
                flag(json, "x-kubernetes-int-or-string"),
                flag(json, "x-kubernetes-preserve-unknown-fields"),
                flag(json, "x-kubernetes-embedded-resource"),
                defaultValue == null || defaultValue.isNull() ? null : defaultValue,
                properties(json.path("properties")),
                json.path("items").isObject() ? of(json.get("items")) : null,
                additional.isObject() || additional.isBoolean(),
                additional.isBoolean() && !additional.booleanValue(),
                additional.isObject() ? of(additional) : null,
                json.path("x-kubernetes-list-type").asString(""),
                texts(json.path("x-kubernetes-list-map-keys")),
                ValueConstraints.of(json));
    }

    static boolean flag(JsonNode json, String name) {
        return json.path(name).asBoolean(false);
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }

    private static Map<String, StructuralSchema> properties(JsonNode json) {
        if (json.isEmpty()) {
            return Map.of();
        }
        var properties = new LinkedHashMap<String, StructuralSchema>();
        json.properties().forEach(each -> properties.put(each.getKey(), of(each.getValue())));
        return Collections.unmodifiableMap(properties);
    }

    /** The schema of a field: that of its name, else that of all other fields. */
    @Nullable StructuralSchema field(String name) {
        StructuralSchema property = properties.get(name);
        return property != null ? property : values;
    }

    /** The types that a value may have; none where the schema does not say. */
    List<String> types() {
        if (intOrString) {
            return List.of("integer", "string");
        }
        return type.isEmpty() ? List.of() : List.of(type);
    }

    /** As the root of a resource, which always has {@code apiVersion}, {@code kind}, metadata. */
    public StructuralSchema asResource() {
        return new StructuralSchema(
                type,
                nullable,
                intOrString,
                preservesUnknownFields,
                true,
                defaultValue,
                properties,
                items,
                open,
                closed,
                values,
                listType,
                listMapKeys,
                rules);
    }
}
