package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds the old value of a list element during an update: by key in a map list, or by index if the
 * list type is unset. Elements of set and atomic lists have no old value.
 */
interface ListElementCorrelator {

    ListElementCorrelator NONE = (element, index) -> null;

    @Nullable JsonNode of(JsonNode element, int index);

    static ListElementCorrelator of(StructuralSchema schema, @Nullable JsonNode old) {
        if (old == null || !old.isArray()) {
            return NONE;
        }
        return switch (schema.listType()) {
            case "map" -> byKeys(schema, old);
            case "" -> (element, index) -> old.get(index);
            default -> NONE;
        };
    }

    private static ListElementCorrelator byKeys(StructuralSchema schema, JsonNode old) {
        Map<String, JsonNode> known = new HashMap<>();
        old.forEach(each -> known.putIfAbsent(keys(schema, each), each));
        return (element, index) -> known.get(keys(schema, element));
    }

    private static String keys(StructuralSchema schema, JsonNode element) {
        return ErrorValueFormatter.json(ListUniquenessValidation.keys(schema, element));
    }
}
