package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Removes fields and list items from an object. */
final class FieldRemover {

    private FieldRemover() {}

    /**
     * Returns the object without the given paths. As upstream, a map or list that becomes empty is
     * null, which a built-in kind drops and the schema of a custom resource may reject.
     */
    static ObjectNode remove(ObjectNode object, FieldSet paths, @Nullable Schema schema) {
        return removeFromValue(object, paths, schema) instanceof ObjectNode left
                ? left
                : Json.object();
    }

    private static @Nullable JsonNode removeFromValue(
            JsonNode value, FieldSet paths, @Nullable Schema schema) {
        return switch (OwnershipGranularity.of(schema, value, null)) {
            case LEAF -> value.isContainer() ? null : value;
            case MAP -> removeFields(value, paths, schema);
            case LIST -> schema == null ? value : removeItems(value, paths, schema);
        };
    }

    private static @Nullable JsonNode removeFields(
            JsonNode value, FieldSet paths, @Nullable Schema schema) {
        ObjectNode left = Json.object();
        for (var entry : value.properties()) {
            var element = PathElement.field(entry.getKey());
            if (!paths.has(element)) {
                FieldSet below = paths.below(element);
                JsonNode child =
                        below.isEmpty()
                                ? entry.getValue()
                                : removeFromValue(
                                        entry.getValue(),
                                        below,
                                        OwnershipGranularity.field(schema, entry.getKey()));
                left.set(entry.getKey(), child == null ? left.nullNode() : child);
            }
        }
        return left.isEmpty() ? null : left;
    }

    private static @Nullable JsonNode removeItems(JsonNode value, FieldSet paths, Schema schema) {
        ArrayNode left = Json.array();
        for (JsonNode item : value) {
            var element = PathElement.ofItem(schema, item);
            if (!paths.has(element)) {
                FieldSet below = paths.below(element);
                JsonNode child =
                        below.isEmpty() ? item : removeFromValue(item, below, schema.items());
                if (child != null) {
                    left.add(child);
                }
            }
        }
        return left.isEmpty() ? null : left;
    }
}
