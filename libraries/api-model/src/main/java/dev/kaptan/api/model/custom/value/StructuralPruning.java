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
        pruning.pruneValue(schema, tree, FieldPath.ROOT, false);
        pruning.found.sort(null);
        return List.copyOf(pruning.found);
    }

    /**
     * Removes nulls from {@code tree} in place, for fields that are not nullable and have no
     * default.
     *
     * @return whether there were any
     */
    public static boolean dropNulls(@Nullable StructuralSchema schema, JsonNode tree) {
        if (schema == null || !tree.isContainer()) {
            return false;
        }
        boolean dropped =
                tree.isObject()
                        && tree.properties()
                                .removeIf(entry ->
                                        entry.getValue().isNull()
                                                && dropsNull(schema.field(entry.getKey())));
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            dropped |= dropNulls(schema.field(entry.getKey()), entry.getValue());
        }
        for (int i = 0; tree.isArray() && i < tree.size(); i++) {
            dropped |= dropNulls(schema.items(), tree.get(i));
        }
        return dropped;
    }

    private static boolean dropsNull(@Nullable StructuralSchema field) {
        return field != null && !field.nullable() && field.defaultValue() == null;
    }

    /**
     * Removes the unknown fields from a value. With a null schema, all fields are unknown.
     *
     * @param inPreservingList whether an enclosing list passes {@code
     *     x-kubernetes-preserve-unknown-fields} on to it
     */
    private void pruneValue(
            @Nullable StructuralSchema schema,
            JsonNode value,
            FieldPath path,
            boolean inPreservingList) {
        boolean preserves = inPreservingList || (schema != null && schema.preservesUnknownFields());
        if (value instanceof ObjectNode object) {
            pruneObject(schema, object, path, preserves);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                pruneValue(
                        schema == null ? null : schema.items(),
                        value.get(i),
                        path.element(i),
                        preserves);
            }
        }
    }

    private void pruneObject(
            @Nullable StructuralSchema schema,
            ObjectNode object,
            FieldPath path,
            boolean preserves) {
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
                pruneValue(schema.field(name), entry.getValue(), child, false);
            } else if (!preserves) {
                found.add(child.toString());
                entries.remove();
            }
        }
    }
}
