package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Applies a structural schema's defaults to missing fields and to nulls that are not allowed. */
public final class StructuralDefaulting {

    /** The maximum total size of the defaults applied to one object. */
    private static final long MAX_BYTES = 16 * 1024 * 1024;

    private long remainingBytes = MAX_BYTES;
    private boolean changed;

    private StructuralDefaulting() {}

    /**
     * Applies all defaults to {@code tree} in place.
     *
     * @return whether any default was applied
     * @throws ApiException 413 if the defaults alone exceed the maximum object size
     */
    public static boolean apply(StructuralSchema schema, JsonNode tree) {
        var defaults = new StructuralDefaulting();
        defaults.applyToValue(schema, tree);
        return defaults.changed;
    }

    private void applyToValue(@Nullable StructuralSchema schema, JsonNode value) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            applyToObject(schema, object);
        } else if (value instanceof ArrayNode array && schema.items() != null) {
            StructuralSchema items = schema.items();
            for (int i = 0; i < array.size(); i++) {
                if (replaces(items, array.get(i))) {
                    array.set(i, copy(items.defaultValue()));
                }
                applyToValue(items, array.get(i));
            }
        }
    }

    private void applyToObject(StructuralSchema schema, ObjectNode object) {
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
            applyToValue(field, entry.getValue());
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
        remainingBytes -= size(value);
        if (remainingBytes < 0) {
            throw ApiException.requestEntityTooLarge(MAX_BYTES);
        }
        return value.deepCopy();
    }

    /** Estimates the value's JSON size in bytes. */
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
