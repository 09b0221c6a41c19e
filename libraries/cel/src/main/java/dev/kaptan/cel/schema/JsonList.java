package dev.kaptan.cel.schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.AbstractList;
import java.util.RandomAccess;

/** A CEL list that converts its JSON elements on access. */
final class JsonList extends AbstractList<Object> implements RandomAccess {

    private final JsonNode json;
    private final @Nullable SchemaType type;

    JsonList(JsonNode json, @Nullable SchemaType type) {
        this.json = json;
        this.type = type;
    }

    JsonNode json() {
        return json;
    }

    @Override
    public Object get(int index) {
        return JsonToCelConverter.of(json.get(index), type);
    }

    @Override
    public int size() {
        return json.size();
    }
}
