package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** JSON text as Go's {@code encoding/json} writes it, for texts that upstream's clients compare. */
public final class GoJson {

    private GoJson() {}

    /** Compact text with the fields of each object in alphabetical order. */
    public static String of(JsonNode tree) {
        return escaped(sorted(tree));
    }

    /** Compact text with the fields in their own order; what HTML could misread is escaped. */
    public static String escaped(JsonNode tree) {
        return tree.toString()
                .replace("<", "\\u003c")
                .replace(">", "\\u003e")
                .replace("&", "\\u0026")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    private static JsonNode sorted(JsonNode tree) {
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
