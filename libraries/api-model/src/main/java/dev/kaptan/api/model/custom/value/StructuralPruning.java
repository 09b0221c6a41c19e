package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Removes what a schema does not know. */
public final class StructuralPruning {

    private final List<String> found = new ArrayList<>();

    private StructuralPruning() {}

    /**
     * Removes unknown fields and nulls that are not allowed from {@code tree} itself.
     *
     * @return the paths of unknown fields in alphabetical order
     */
    public static List<String> clean(StructuralSchema schema, JsonNode tree) {
        List<String> unknown = unknown(schema, tree);
        dropNulls(schema, tree);
        return unknown;
    }

    /**
     * Removes unknown fields from {@code tree} itself.
     *
     * @return their paths in alphabetical order
     */
    public static List<String> unknown(StructuralSchema schema, JsonNode tree) {
        var pruning = new StructuralPruning();
        pruning.value(schema, tree, FieldPath.ROOT);
        pruning.found.sort(null);
        return List.copyOf(pruning.found);
    }

    /**
     * Removes nulls of fields that may not be null and have no default from {@code tree} itself.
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

    /**
     * @param schema null where nothing is declared, by which all fields go
     */
    private void value(@Nullable StructuralSchema schema, JsonNode value, FieldPath path) {
        if (value instanceof ObjectNode object) {
            object(schema, object, path);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                elements(schema, value.get(i), path.element(i));
            }
        }
    }

    /** An element of a list that keeps unknown fields keeps them as well. */
    private void elements(@Nullable StructuralSchema schema, JsonNode element, FieldPath path) {
        StructuralSchema items = schema == null ? null : schema.items();
        if (items != null || schema == null || !schema.preservesUnknownFields()) {
            value(items, element, path);
        }
    }

    private void object(@Nullable StructuralSchema schema, ObjectNode object, FieldPath path) {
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
                value(schema.field(name), entry.getValue(), child);
            } else if (schema == null || !schema.preservesUnknownFields()) {
                found.add(child.toString());
                entries.remove();
            }
        }
    }
}
