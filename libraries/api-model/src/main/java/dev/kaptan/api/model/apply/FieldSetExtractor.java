package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.TreeMap;
import java.util.TreeSet;

/** Extracts the set of field paths that a value contains. */
final class FieldSetExtractor {

    private FieldSetExtractor() {}

    /**
     * Returns the paths of all fields in an object.
     *
     * @throws IllegalArgumentException if a list item lacks its keys
     */
    static FieldSet of(JsonNode object, @Nullable Schema schema) {
        var builder = new FieldSet.Builder();
        collect(object, schema, builder);
        return builder.build();
    }

    private static void collect(JsonNode value, @Nullable Schema schema, FieldSet.Builder set) {
        switch (OwnershipGranularity.of(schema, value, null)) {
            case LEAF -> {}
            case MAP -> {
                for (var entry : value.properties()) {
                    Schema field = OwnershipGranularity.field(schema, entry.getKey());
                    var element = PathElement.field(entry.getKey());
                    JsonNode child = entry.getValue();
                    collect(child, field, set.below(element));
                    boolean whole =
                            OwnershipGranularity.of(field, child, null) == OwnershipGranularity.LEAF
                                    || child.isNull()
                                    || child.isObject() && child.isEmpty();
                    if (whole || !OwnershipGranularity.declares(schema, entry.getKey())) {
                        set.add(element);
                    }
                }
            }
            case LIST -> {
                if (schema != null) {
                    for (JsonNode item : value) {
                        var element = PathElement.ofItem(schema, item);
                        collect(item, schema.items(), set.below(element));
                        set.add(element);
                    }
                }
            }
        }
    }

    /** Returns the set plus each parent path that is a schema property rather than a map key. */
    static FieldSet withDeclaredParents(FieldSet set, @Nullable Schema schema) {
        var parents = new TreeSet<PathElement>();
        var children = new TreeMap<PathElement, FieldSet>();
        for (PathElement element : set.parents()) {
            boolean field = element.text().startsWith("f:");
            String name = element.text().substring(2);
            if (field && OwnershipGranularity.declares(schema, name)) {
                parents.add(element);
            }
            Schema below =
                    field
                            ? OwnershipGranularity.field(schema, name)
                            : schema == null ? null : schema.items();
            children.put(element, withDeclaredParents(set.below(element), below));
        }
        return set.with(parents, children);
    }
}
