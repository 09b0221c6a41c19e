package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What differs between two states of an object.
 *
 * @param changed what the newer state has added or has with another value
 * @param removed what only the older state has
 */
record FieldComparison(FieldSet changed, FieldSet removed) {

    static final Comparator<JsonNode> BY_VALUE =
            (one, other) ->
                    one.isNumber() && other.isNumber()
                            ? one.decimalValue().compareTo(other.decimalValue())
                            : one.equals(other) ? 0 : 1;

    static FieldComparison of(JsonNode old, JsonNode object, @Nullable Schema schema) {
        var changed = new FieldSet.Builder();
        var removed = new FieldSet.Builder();
        inside(old, object, schema, changed, removed);
        return new FieldComparison(changed.build(), removed.build());
    }

    FieldComparison without(FieldSet ignored) {
        return new FieldComparison(changed.minusAllBelow(ignored), removed.minusAllBelow(ignored));
    }

    static boolean same(JsonNode one, JsonNode other) {
        return one.equals(BY_VALUE, other);
    }

    private static void inside(
            @Nullable JsonNode old,
            @Nullable JsonNode object,
            @Nullable Schema schema,
            FieldSet.Builder changed,
            FieldSet.Builder removed) {
        Map<PathElement, JsonNode> before = parts(old, schema);
        Map<PathElement, JsonNode> now = parts(object, schema);
        Set<PathElement> elements = new LinkedHashSet<>(before.keySet());
        elements.addAll(now.keySet());
        for (PathElement element : elements) {
            JsonNode one = before.get(element);
            JsonNode other = now.get(element);
            Schema part = OwnershipGranularity.part(schema, element);
            boolean leaf = OwnershipGranularity.of(part, one, other) == OwnershipGranularity.LEAF || empty(one) && empty(other);
            if (other == null) {
                removed.add(element);
            } else if (one == null || leaf && !same(one, other)) {
                changed.add(element);
            }
            if (!leaf) {
                inside(one, other, part, changed.below(element), removed.below(element));
            }
        }
    }

    private static boolean empty(@Nullable JsonNode value) {
        return value == null || value.isNull() || value.isContainer() && value.isEmpty();
    }

    /** Fields or items; of items with the same key the first counts. */
    private static Map<PathElement, JsonNode> parts(
            @Nullable JsonNode value, @Nullable Schema schema) {
        var parts = new LinkedHashMap<PathElement, JsonNode>();
        if (value == null) {
            return parts;
        }
        if (value.isObject()) {
            value.properties()
                    .forEach(entry ->
                            parts.put(PathElement.field(entry.getKey()), entry.getValue()));
        } else if (value.isArray() && schema != null) {
            value.forEach(item -> parts.putIfAbsent(PathElement.ofItem(schema, item), item));
        }
        return parts;
    }
}
