package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/**
 * Writes JSON like Go's {@code encoding/json}, for output that upstream's clients compare as text.
 */
public final class GoJson {

    private GoJson() {}

    /** Returns compact JSON with each object's fields in alphabetical order. */
    public static String of(JsonNode tree) {
        return escaped(sorted(tree));
    }

    /** Returns compact JSON in the original field order, with HTML-sensitive characters escaped. */
    public static String escaped(JsonNode tree) {
        return escaped(tree.toString());
    }

    /** Escapes the HTML-sensitive characters of a JSON text. */
    public static String escaped(String json) {
        return json.replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    /** Returns a copy with each object's fields in alphabetical order. */
    public static JsonNode sorted(JsonNode tree) {
        if (tree.isObject()) {
            ObjectNode sorted = Json.object();
            tree.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(field -> sorted.set(field.getKey(), sorted(field.getValue())));
            return sorted;
        }
        if (tree.isArray()) {
            ArrayNode items = Json.array();
            tree.forEach(item -> items.add(sorted(item)));
            return items;
        }
        return tree;
    }
}
