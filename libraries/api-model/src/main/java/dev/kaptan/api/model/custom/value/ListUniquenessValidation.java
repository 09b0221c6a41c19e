package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Elements of sets are unique, and so are the keys of lists that are maps. */
public final class ListUniquenessValidation {

    private final SchemaFieldErrors faults = new SchemaFieldErrors();

    private ListUniquenessValidation() {}

    /** What occurs twice in {@code value}, each with its second appearance. */
    public static List<Cause> check(StructuralSchema schema, JsonNode value, String field) {
        var rules = new ListUniquenessValidation();
        rules.value(schema, value, new KeyedFieldPath(field));
        return rules.faults.causes();
    }

    private void value(StructuralSchema schema, JsonNode value, KeyedFieldPath path) {
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> entry : value.properties()) {
                StructuralSchema field = schema.field(entry.getKey());
                if (field != null && entry.getValue().isContainer()) {
                    value(field, entry.getValue(), path.of(schema, entry.getKey()));
                }
            }
        } else if (value.isArray()) {
            list(schema, value, path);
        }
    }

    private void list(StructuralSchema schema, JsonNode list, KeyedFieldPath path) {
        switch (schema.listType()) {
            case "set" -> unique(list.valueStream().toList(), path);
            case "map" -> map(schema, list, path);
            default -> {}
        }
        StructuralSchema items = schema.items();
        if (items != null) {
            for (int i = 0; i < list.size(); i++) {
                if (list.get(i).isContainer()) {
                    value(items, list.get(i), path.element(i));
                }
            }
        }
    }

    private void map(StructuralSchema schema, JsonNode list, KeyedFieldPath path) {
        for (int i = 0; i < list.size(); i++) {
            JsonNode element = list.get(i);
            if (!element.isObject() && !element.isNull()) {
                faults.invalidShown(
                        path.element(i).toString(),
                        ErrorValueFormatter.shown(element),
                        "must be an object for an array of list-type map");
                return;
            }
        }
        unique(list.valueStream().<JsonNode>map(element -> keys(schema, element)).toList(), path);
    }

    private void unique(List<JsonNode> elements, KeyedFieldPath path) {
        for (int i : repeated(elements)) {
            faults.duplicate(path.element(i).toString(), elements.get(i));
        }
    }

    /** The fields by which the element of a map is told from others. */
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

    /** The places at which a value appears for the second time. */
    static List<Integer> repeated(List<JsonNode> elements) {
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
