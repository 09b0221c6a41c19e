package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Removes fields that a structural schema does not declare. */
public final class StructuralPruning {

    private final List<String> found = new ArrayList<>();

    private StructuralPruning() {}

    /**
     * Removes unknown fields and disallowed nulls from {@code tree} in place.
     *
     * @return the paths of unknown fields in alphabetical order
     */
    public static List<String> prune(StructuralSchema schema, JsonNode tree) {
        List<String> unknown = pruneUnknown(schema, tree);
        dropNulls(schema, tree);
        return unknown;
    }

    /**
     * Removes unknown fields from {@code tree} in place.
     *
     * @return their paths in alphabetical order
     */
    public static List<String> pruneUnknown(StructuralSchema schema, JsonNode tree) {
        var pruning = new StructuralPruning();
        pruning.pruneValue(schema, tree, FieldPath.ROOT);
        pruning.found.sort(null);
        return List.copyOf(pruning.found);
    }

    /**
     * Removes nulls from {@code tree} in place, for fields that are not nullable and have no
     * default.
     */
    private static void dropNulls(@Nullable StructuralSchema schema, JsonNode tree) {
        if (schema == null) {
            return;
        }
        if (tree instanceof ObjectNode object) {
            Iterator<Map.Entry<String, JsonNode>> entries = object.properties().iterator();
            while (entries.hasNext()) {
                Map.Entry<String, JsonNode> entry = entries.next();
                StructuralSchema field = schema.field(entry.getKey());
                if (entry.getValue().isNull()) {
                    if (field != null && !field.nullable() && field.defaultValue() == null) {
                        entries.remove();
                    }
                } else {
                    dropNulls(field, entry.getValue());
                }
            }
        } else if (tree.isArray()) {
            tree.forEach(element -> dropNulls(schema.items(), element));
        }
    }

    /** Removes the unknown fields from a value. With a null schema, all fields are unknown. */
    private void pruneValue(@Nullable StructuralSchema schema, JsonNode value, FieldPath path) {
        if (value instanceof ObjectNode object) {
            pruneObject(schema, object, path);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                pruneElement(schema, value.get(i), path.element(i));
            }
        }
    }

    /** Prunes a list element, unless the list preserves unknown fields and has no item schema. */
    private void pruneElement(@Nullable StructuralSchema schema, JsonNode element, FieldPath path) {
        StructuralSchema items = schema == null ? null : schema.items();
        if (items != null || schema == null || !schema.preservesUnknownFields()) {
            pruneValue(items, element, path);
        }
    }

    private void pruneObject(@Nullable StructuralSchema schema, ObjectNode object, FieldPath path) {
        Iterator<Map.Entry<String, JsonNode>> entries = object.properties().iterator();
        while (entries.hasNext()) {
            Map.Entry<String, JsonNode> entry = entries.next();
            String name = entry.getKey();
            FieldPath child = path.field(name);
            if (schema != null
                    && schema.embeddedResource()
                    && EmbeddedResourceValidation.isResourceField(name)) {
                if (name.equals("metadata")) {
                    EmbeddedResourceValidation.prune(entry.getValue(), child.toString(), found);
                }
            } else if (schema != null && (schema.field(name) != null || schema.open())) {
                pruneValue(schema.field(name), entry.getValue(), child);
            } else if (schema == null || !schema.preservesUnknownFields()) {
                found.add(child.toString());
                entries.remove();
            }
        }
    }
}
