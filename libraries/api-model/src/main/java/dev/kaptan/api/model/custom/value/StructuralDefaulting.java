package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Sets the defaults of a schema: for what is missing, and for nulls that are not allowed. */
public final class StructuralDefaulting {

    /** Defaults may make a small object large; what stores no object would take is refused. */
    private static final long MOST_BYTES = 16 * 1024 * 1024;

    private long left = MOST_BYTES;
    private boolean changed;

    private StructuralDefaulting() {}

    /**
     * Sets all defaults in {@code tree} itself.
     *
     * @return whether any was set
     * @throws ApiException 413 where the defaults alone are larger than an object may be
     */
    public static boolean apply(StructuralSchema schema, JsonNode tree) {
        var defaults = new StructuralDefaulting();
        defaults.value(schema, tree);
        return defaults.changed;
    }

    private void value(@Nullable StructuralSchema schema, JsonNode value) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            object(schema, object);
        } else if (value instanceof ArrayNode array && schema.items() != null) {
            StructuralSchema items = schema.items();
            for (int i = 0; i < array.size(); i++) {
                if (replaces(items, array.get(i))) {
                    array.set(i, copy(items.defaultValue()));
                }
                value(items, array.get(i));
            }
        }
    }

    private void object(StructuralSchema schema, ObjectNode object) {
        for (Map.Entry<String, StructuralSchema> property : schema.properties().entrySet()) {
            StructuralSchema field = property.getValue();
            JsonNode value = object.get(property.getKey());
            if (field.defaultValue() != null && (value == null || replaces(field, value))) {
                object.set(property.getKey(), copy(field.defaultValue()));
            }
        }
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            StructuralSchema field = schema.field(entry.getKey());
            if (field != null && replaces(field, entry.getValue())) {
                entry.setValue(copy(field.defaultValue()));
            }
            value(field, entry.getValue());
        }
    }

    private static boolean replaces(StructuralSchema schema, JsonNode value) {
        return value.isNull() && !schema.nullable() && schema.defaultValue() != null;
    }

    private JsonNode copy(@Nullable JsonNode value) {
        changed = true;
        if (value == null) {
            return JsonNodeFactory.instance.nullNode();
        }
        left -= size(value);
        if (left < 0) {
            throw ApiException.requestEntityTooLarge(MOST_BYTES);
        }
        return value.deepCopy();
    }

    /** About as many bytes as the value has in JSON. */
    private static long size(JsonNode value) {
        if (!value.isContainer()) {
            return 8L + (value.isString() ? value.asString().length() : 0);
        }
        long size = 16;
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            size += entry.getKey().length() + size(entry.getValue());
        }
        if (value.isArray()) {
            for (JsonNode element : value) {
                size += size(element);
            }
        }
        return size;
    }
}
