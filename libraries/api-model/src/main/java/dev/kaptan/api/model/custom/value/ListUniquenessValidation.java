package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Validates that lists of type {@code set} have unique elements and lists of type {@code map} have
 * unique keys.
 */
public final class ListUniquenessValidation {

    private ListUniquenessValidation() {}

    /** Reports each duplicate in {@code value} at its second occurrence. */
    public static void validate(StructuralSchema schema, Field value) {
        if (value.value().isArray()) {
            switch (schema.listType()) {
                case "set" -> requireUnique(value.value().valueStream().toList(), value);
                case "map" -> validateMapList(schema, value);
                default -> {}
            }
        }
        schema.forEachContainer(value, ListUniquenessValidation::validate);
    }

    public static boolean hasErrors(StructuralSchema schema, JsonNode value) {
        Field field = Field.of(value);
        validate(schema, field);
        return field.hasErrors();
    }

    private static void validateMapList(StructuralSchema schema, Field list) {
        for (Field element : list.items()) {
            if (element.isSet() && !element.isObject()) {
                element.invalidValue(
                        ErrorValueFormatter.format(element.value()),
                        "must be an object for an array of list-type map");
                return;
            }
        }
        requireUnique(
                list.value().valueStream().<JsonNode>map(element -> keys(schema, element)).toList(),
                list);
    }

    private static void requireUnique(List<JsonNode> elements, Field list) {
        for (int i : duplicateIndexes(elements)) {
            list.item(i).duplicate(ErrorValueFormatter.format(elements.get(i)), "");
        }
    }

    /** Returns the key fields that identify an element of a map list. */
    static ObjectNode keys(StructuralSchema schema, JsonNode element) {
        ObjectNode keys = Json.object();
        for (String name : schema.listMapKeys()) {
            JsonNode key = element.get(name);
            if (key != null) {
                keys.set(name, key);
            }
        }
        return keys;
    }

    /** Returns the indexes at which a value occurs for the second time. */
    static List<Integer> duplicateIndexes(List<JsonNode> elements) {
        Map<String, Integer> seen = new HashMap<>();
        var repeated = new ArrayList<Integer>();
        for (int i = 0; i < elements.size(); i++) {
            if (seen.merge(ErrorValueFormatter.json(elements.get(i)), 1, Integer::sum) == 2) {
                repeated.add(i);
            }
        }
        return repeated;
    }
}
