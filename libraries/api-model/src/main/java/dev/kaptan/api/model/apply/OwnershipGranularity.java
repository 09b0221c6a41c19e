package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.Schema.ListType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** How server-side apply tracks ownership of a value: as a whole, per field, or per list item. */
enum OwnershipGranularity {
    LEAF,
    MAP,
    LIST;

    /** The name suffixes of types whose content has no schema and is owned as a whole. */
    private static final List<String> OPAQUE = List.of(".RawExtension", ".FieldsV1");

    /**
     * Returns the granularity for a field, given its schema and two of its values.
     *
     * @param schema null for a schemaless field, whose granularity is deduced from the values
     */
    static OwnershipGranularity of(
            @Nullable Schema schema, @Nullable JsonNode one, @Nullable JsonNode other) {
        if (schema == null || schema.type() == Schema.ValueType.ANY) {
            boolean object = isObject(one) || isObject(other);
            return object && (schema == null || !schema.atomicMap()) ? MAP : LEAF;
        }
        return switch (schema.type()) {
            case OBJECT -> schema.atomicMap() || isOpaque(schema) ? LEAF : MAP;
            case ARRAY -> schema.listType() == ListType.ATOMIC ? LEAF : LIST;
            default -> LEAF;
        };
    }

    private static boolean isObject(@Nullable JsonNode value) {
        return value != null && value.isObject();
    }

    private static boolean isOpaque(Schema schema) {
        return OPAQUE.stream().anyMatch(schema.definition()::endsWith);
    }

    /** Returns the schema of a field, or null if it has none. */
    static @Nullable Schema field(@Nullable Schema schema, String name) {
        Schema property = schema == null ? null : schema.property(name);
        return property != null || schema == null ? property : schema.additionalProperties();
    }

    /** Returns the schema of the value at a path element, or null if it has none. */
    static @Nullable Schema childSchema(@Nullable Schema schema, PathElement element) {
        return element.text().startsWith("f:")
                ? field(schema, element.text().substring(2))
                : schema == null ? null : schema.items();
    }

    /** Returns whether the schema describes an object or an array. */
    static boolean isComposite(Schema schema) {
        return schema.type() == Schema.ValueType.OBJECT || schema.type() == Schema.ValueType.ARRAY;
    }

    /** Returns whether the field is a declared property rather than a map key. */
    static boolean declares(@Nullable Schema schema, String name) {
        return schema != null && schema.property(name) != null;
    }
}
