package dev.kaptan.cel.schema;

import dev.kaptan.cel.value.ObjectValue;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A CEL object backed by a JSON object. Expressions can select only the properties that the schema
 * declares, but equality compares all properties. As upstream, a null property is absent.
 */
record JsonObject(JsonNode json, SchemaType type) implements ObjectValue {

    @Override
    public @Nullable Object field(String name) {
        SchemaType.Field field = type.field(name);
        JsonNode value = json.get(field == null ? name : field.jsonName());
        if (value == null || value.isNull()) {
            return null;
        }
        return field == null
                ? JsonToCelConverter.of(value)
                : JsonToCelConverter.of(value, field.type());
    }

    @Override
    public Iterable<String> fields() {
        Map<String, String> names = type.namesByProperty();
        List<String> set = new ArrayList<>();
        json.propertyNames().stream()
                .filter(json::hasNonNull)
                .forEach(property -> set.add(names.getOrDefault(property, property)));
        return set;
    }

    @Override
    public String typeName() {
        return "object";
    }
}
