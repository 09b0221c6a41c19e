package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.Map;

/** Finds what an element of a list was before: by its keys, by its place, or not at all. */
interface OldElements {

    OldElements NONE = (element, index) -> null;

    @Nullable JsonNode of(JsonNode element, int index);

    static OldElements of(SchemaNode schema, @Nullable JsonNode old) {
        if (old == null || !old.isArray()) {
            return NONE;
        }
        return switch (schema.listType()) {
            case "map" -> byKeys(schema, old);
            case "" -> (element, index) -> old.get(index);
            default -> NONE;
        };
    }

    private static OldElements byKeys(SchemaNode schema, JsonNode old) {
        Map<String, JsonNode> known = new HashMap<>();
        old.forEach(each -> known.putIfAbsent(keys(schema, each), each));
        return (element, index) -> known.get(keys(schema, element));
    }

    private static String keys(SchemaNode schema, JsonNode element) {
        return ErrorText.json(ListRules.keys(schema, element));
    }
}
