package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A compiled structural schema or subschema, with its patterns and bounds parsed.
 *
 * @param type empty if the schema specifies none
 * @param defaultValue null if there is none
 * @param properties the declared fields
 * @param open whether {@code additionalProperties} is present, so that pruning keeps undeclared
 *     fields
 * @param closed whether {@code additionalProperties} is {@code false}, so that validation rejects
 *     undeclared fields
 * @param values the schema of undeclared fields, or null if they are unrestricted
 * @param listType {@code set}, {@code map}, {@code atomic} or empty
 * @param rules the constraints on values other than their type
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

    /** A schema without constraints. */
    static final StructuralSchema ANYTHING = of(JsonNodeFactory.instance.objectNode());

    /**
     * Compiles a validated schema.
     *
     * @throws IllegalArgumentException if a pattern is invalid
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
                Json.strings(json.path("x-kubernetes-list-map-keys")),
                ValueConstraints.of(json));
    }

    static boolean flag(JsonNode json, String name) {
        return json.path(name).asBoolean(false);
    }

    private static Map<String, StructuralSchema> properties(JsonNode json) {
        if (json.isEmpty()) {
            return Map.of();
        }
        var properties = new LinkedHashMap<String, StructuralSchema>();
        json.properties().forEach(each -> properties.put(each.getKey(), of(each.getValue())));
        return Collections.unmodifiableMap(properties);
    }

    /** Returns the schema of a declared property, or else that of additional properties. */
    @Nullable StructuralSchema field(String name) {
        StructuralSchema property = properties.get(name);
        return property != null ? property : values;
    }

    /** Returns the allowed types, or an empty list if the schema specifies none. */
    List<String> types() {
        if (intOrString) {
            return List.of("integer", "string");
        }
        return type.isEmpty() ? List.of() : List.of(type);
    }

    /**
     * Returns a copy for a whole resource, which implicitly has {@code apiVersion}, {@code kind}
     * and {@code metadata}.
     */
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

    /**
     * Visits the objects and lists directly in a value that this schema describes. A property that
     * the schema does not declare has the path of a map key.
     */
    void forEachContainer(Field value, BiConsumer<StructuralSchema, Field> visitor) {
        for (Map.Entry<String, JsonNode> entry : value.value().properties()) {
            String name = entry.getKey();
            StructuralSchema field = field(name);
            if (field != null && entry.getValue().isContainer()) {
                visitor.accept(
                        field, properties().containsKey(name) ? value.get(name) : value.key(name));
            }
        }
        StructuralSchema items = items();
        if (items != null && value.value().isArray()) {
            for (int i = 0; i < value.size(); i++) {
                if (value.value().get(i).isContainer()) {
                    visitor.accept(items, value.item(i));
                }
            }
        }
    }
}
