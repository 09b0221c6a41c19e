package dev.kaptan.api.model.schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Finds and removes fields that a schema does not declare. Field names must match exactly. */
public final class UnknownFieldPruner {

    private final List<String> found = new ArrayList<>();

    private UnknownFieldPruner() {}

    /**
     * Removes unknown fields and null-valued known fields from {@code tree} in place.
     *
     * @return the paths of the unknown fields, such as {@code spec.containers[0].foo}, in document
     *     order
     */
    public static List<String> removeFrom(ObjectNode tree, Schema schema) {
        var pruning = new UnknownFieldPruner();
        pruning.pruneObject(tree, schema, "");
        return pruning.found;
    }

    private void pruneValue(JsonNode value, @Nullable Schema schema, String path) {
        if (schema == null) {
            return;
        }
        if (value instanceof ObjectNode object) {
            pruneObject(object, schema, path);
        } else if (value.isArray() && schema.items() != null) {
            for (int i = 0; i < value.size(); i++) {
                pruneValue(value.get(i), schema.items(), path + "[" + i + "]");
            }
        }
    }

    private void pruneObject(ObjectNode object, Schema schema, String path) {
        boolean open = schema.preservesUnknownFields() || schema.type() == Schema.ValueType.ANY;
        Iterator<Map.Entry<String, JsonNode>> entries = object.properties().iterator();
        while (entries.hasNext()) {
            var entry = entries.next();
            String child = path.isEmpty() ? entry.getKey() : path + "." + entry.getKey();
            Schema property = schema.property(entry.getKey());
            if (property != null) {
                pruneKnownField(entries, entry.getValue(), property, child);
            } else if (schema.additionalProperties() != null) {
                pruneValue(entry.getValue(), schema.additionalProperties(), child);
            } else if (!open) {
                found.add(child);
                entries.remove();
            }
        }
    }

    private void pruneKnownField(
            Iterator<Map.Entry<String, JsonNode>> entries,
            JsonNode value,
            Schema schema,
            String path) {
        if (value.isNull()) {
            entries.remove();
        } else {
            pruneValue(value, schema, path);
        }
    }
}
