package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes fields and items out of an object. */
final class FieldRemover {

    private FieldRemover() {}

    /** The object without the paths; what is left empty by that goes too. */
    static ObjectNode of(ObjectNode object, FieldSet paths, @Nullable Schema schema) {
        return inside(object, paths, schema) instanceof ObjectNode left ? left : Json.object();
    }

    private static @Nullable JsonNode inside(
            JsonNode value, FieldSet paths, @Nullable Schema schema) {
        return switch (OwnershipGranularity.of(schema, value, null)) {
            case LEAF -> value.isContainer() ? null : value;
            case MAP -> fields(value, paths, schema);
            case LIST -> schema == null ? value : items(value, paths, schema);
        };
    }

    private static @Nullable JsonNode fields(
            JsonNode value, FieldSet paths, @Nullable Schema schema) {
        ObjectNode left = Json.object();
        for (var entry : value.properties()) {
            var element = PathElement.field(entry.getKey());
            if (!paths.has(element)) {
                FieldSet below = paths.below(element);
                JsonNode child =
                        below.isEmpty()
                                ? entry.getValue()
                                : inside(
                                        entry.getValue(),
                                        below,
                                        OwnershipGranularity.field(schema, entry.getKey()));
                if (child != null) {
                    left.set(entry.getKey(), child);
                }
            }
        }
        return left.isEmpty() ? null : left;
    }

    private static @Nullable JsonNode items(JsonNode value, FieldSet paths, Schema schema) {
        ArrayNode left = Json.array();
        for (JsonNode item : value) {
            var element = PathElement.ofItem(schema, item);
            if (!paths.has(element)) {
                FieldSet below = paths.below(element);
                JsonNode child = below.isEmpty() ? item : inside(item, below, schema.items());
                if (child != null) {
                    left.add(child);
                }
            }
        }
        return left.isEmpty() ? null : left;
    }
}
