package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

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

    private final FieldErrors fieldErrors = new FieldErrors();

    private ListUniquenessValidation() {}

    /** Reports each duplicate in {@code value} at its second occurrence. */
    public static List<Cause> validate(StructuralSchema schema, JsonNode value, String field) {
        var rules = new ListUniquenessValidation();
        rules.validateValue(schema, value, new KeyedFieldPath(field));
        return rules.fieldErrors.causes();
    }

    private void validateValue(StructuralSchema schema, JsonNode value, KeyedFieldPath path) {
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> entry : value.properties()) {
                StructuralSchema field = schema.field(entry.getKey());
                if (field != null && entry.getValue().isContainer()) {
                    validateValue(field, entry.getValue(), path.of(schema, entry.getKey()));
                }
            }
        } else if (value.isArray()) {
            validateList(schema, value, path);
        }
    }

    private void validateList(StructuralSchema schema, JsonNode list, KeyedFieldPath path) {
        switch (schema.listType()) {
            case "set" -> requireUnique(list.valueStream().toList(), path);
            case "map" -> validateMapList(schema, list, path);
            default -> {}
        }
        StructuralSchema items = schema.items();
        if (items != null) {
            for (int i = 0; i < list.size(); i++) {
                if (list.get(i).isContainer()) {
                    validateValue(items, list.get(i), path.element(i));
                }
            }
        }
    }

    private void validateMapList(StructuralSchema schema, JsonNode list, KeyedFieldPath path) {
        for (int i = 0; i < list.size(); i++) {
            JsonNode element = list.get(i);
            if (!element.isObject() && !element.isNull()) {
                fieldErrors.invalidValue(
                        path.element(i).toString(),
                        ErrorValueFormatter.format(element),
                        "must be an object for an array of list-type map");
                return;
            }
        }
        requireUnique(
                list.valueStream().<JsonNode>map(element -> keys(schema, element)).toList(), path);
    }

    private void requireUnique(List<JsonNode> elements, KeyedFieldPath path) {
        for (int i : duplicateIndexes(elements)) {
            fieldErrors.duplicateValue(
                    path.element(i).toString(), ErrorValueFormatter.format(elements.get(i)));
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
