package dev.kaptan.api.model.custom.value;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A value paired with its counterpart in the old object. An update may keep an invalid value that
 * is unchanged (validation ratcheting, <a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4008-crd-ratcheting">KEP-4008</a>).
 * Fields are paired if the schema describes them, and list elements only by their {@code
 * x-kubernetes-list-map-keys}. Not thread-safe.
 */
public final class CorrelatedValue {

    private final StructuralSchema schema;
    private final JsonNode value;
    private final JsonNode old;
    private @Nullable Map<String, JsonNode> oldElements;
    private @Nullable Boolean unchanged;

    private CorrelatedValue(StructuralSchema schema, JsonNode value, JsonNode old) {
        this.schema = schema;
        this.value = value;
        this.old = old;
    }

    /** Pairs two values, or returns null if the schema or one of them is absent. */
    public static @Nullable CorrelatedValue of(
            @Nullable StructuralSchema schema, @Nullable JsonNode value, @Nullable JsonNode old) {
        return schema == null || value == null || old == null
                ? null
                : new CorrelatedValue(schema, value, old);
    }

    public JsonNode old() {
        return old;
    }

    /** Returns the pair for a field, or null if it has no counterpart. */
    public @Nullable CorrelatedValue field(String name) {
        return of(schema.field(name), value.get(name), old.get(name));
    }

    /** Returns the pair for a list element, or null if it has no counterpart. */
    public @Nullable CorrelatedValue element(int index) {
        if (!isMapList() || !schema.listMapKeys().stream().allMatch(value.get(index)::has)) {
            return null;
        }
        if (oldElements == null) {
            oldElements = new HashMap<>();
            for (JsonNode each : old) {
                oldElements.putIfAbsent(keys(each), each);
            }
        }
        return of(schema.items(), value.get(index), oldElements.get(keys(value.get(index))));
    }

    private boolean isMapList() {
        return schema.listType().equals("map") && value.isArray() && old.isArray();
    }

    private String keys(JsonNode element) {
        return ErrorValueFormatter.json(ListUniquenessValidation.keys(schema, element));
    }

    /**
     * Returns whether the value is unchanged. As upstream, an object with a field that cannot be
     * paired, such as the metadata of a resource, always counts as changed.
     */
    public boolean isUnchanged() {
        if (unchanged == null) {
            unchanged = value.size() == old.size() && hasSameContent();
        }
        return unchanged;
    }

    private boolean hasSameContent() {
        if (value.isObject() && old.isObject()) {
            return value.propertyNames().stream().allMatch(name -> isUnchanged(field(name)));
        }
        return isMapList()
                ? IntStream.range(0, value.size()).allMatch(index -> isUnchanged(element(index)))
                : JsonValueEquality.isEqual(value, old);
    }

    private static boolean isUnchanged(@Nullable CorrelatedValue pair) {
        return pair != null && pair.isUnchanged();
    }
}
