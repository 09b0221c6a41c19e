package dev.kaptan.cel.schema;

import dev.kaptan.cel.value.Budget;
import dev.kaptan.cel.value.MergingList;
import dev.kaptan.cel.value.Values;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/**
 * A list of the type {@code set}: the order does not matter, and {@code +} adds what is missing.
 */
final class JsonSet extends JsonList implements MergingList {

    JsonSet(JsonNode json, SchemaType type) {
        super(json, type);
    }

    @Override
    public boolean sameAs(List<?> other, Budget budget) {
        return size() == other.size()
                && stream().allMatch(element -> contains(other, element, budget));
    }

    @Override
    public List<Object> merge(List<?> other, Budget budget) {
        var merged = new ArrayList<Object>(this);
        for (Object element : other) {
            if (!contains(merged, element, budget)) {
                merged.add(element);
            }
        }
        return merged;
    }

    private static boolean contains(List<?> list, Object element, Budget budget) {
        return list.stream().anyMatch(each -> Values.equal(each, element, budget));
    }
}
