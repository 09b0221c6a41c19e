package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The fields that differ between two states of an object.
 *
 * @param changed the fields that the newer state adds or modifies
 * @param removed the fields that only the older state has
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
        compareChildren(old, object, schema, changed, removed);
        return new FieldComparison(changed.build(), removed.build());
    }

    FieldComparison without(FieldSet ignored) {
        return new FieldComparison(
                changed.recursiveDifference(ignored), removed.recursiveDifference(ignored));
    }

    static boolean isEqual(JsonNode one, JsonNode other) {
        return one.equals(BY_VALUE, other);
    }

    private static void compareChildren(
            @Nullable JsonNode old,
            @Nullable JsonNode object,
            @Nullable Schema schema,
            FieldSet.Builder changed,
            FieldSet.Builder removed) {
        Map<PathElement, JsonNode> before = children(old, schema);
        Map<PathElement, JsonNode> now = children(object, schema);
        Set<PathElement> elements = new LinkedHashSet<>(before.keySet());
        elements.addAll(now.keySet());
        for (PathElement element : elements) {
            JsonNode one = before.get(element);
            JsonNode other = now.get(element);
            if (Objects.equals(one, other)) {
                continue;
            }
            Schema part = OwnershipGranularity.childSchema(schema, element);
            boolean leaf =
                    OwnershipGranularity.of(part, one, other) == OwnershipGranularity.LEAF
                            || isEmpty(one) && isEmpty(other);
            if (other == null) {
                removed.add(element);
            } else if (one == null || leaf && !isEqual(one, other)) {
                changed.add(element);
            }
            if (!leaf) {
                compareChildren(one, other, part, changed.below(element), removed.below(element));
            }
        }
    }

    private static boolean isEmpty(@Nullable JsonNode value) {
        return value == null || value.isNull() || value.isContainer() && value.isEmpty();
    }

    /** Returns the fields or list items of a value. */
    private static Map<PathElement, JsonNode> children(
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
            value.forEach(item ->
                    parts.merge(PathElement.ofItem(schema, item), item, FieldComparison::opaque));
        }
        return parts;
    }

    /** Items with the same key are owned and compared as one scalar. */
    private static JsonNode opaque(JsonNode earlier, JsonNode item) {
        return JsonNodeFactory.instance.stringNode(Integer.toString(Objects.hash(earlier, item)));
    }
}
