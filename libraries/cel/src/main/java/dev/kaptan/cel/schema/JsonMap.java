package dev.kaptan.cel.schema;

import dev.kaptan.cel.value.MapValue;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;

/** A CEL map backed by a JSON object. */
record JsonMap(JsonNode json, @Nullable SchemaType type) implements MapValue {

    @Override
    public @Nullable Object get(Object key) {
        JsonNode value = key instanceof String name ? json.get(name) : null;
        return value == null ? null : JsonToCelConverter.of(value, type);
    }

    @Override
    public int size() {
        return json.size();
    }

    @Override
    public Iterable<Object> keys() {
        return new ArrayList<>(json.propertyNames());
    }
}
