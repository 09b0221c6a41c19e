package dev.kaptan.cel.schema;

import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.ObjectValue;
import dev.kaptan.cel.value.SetOrMapList;

import org.jspecify.annotations.Nullable;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

/**
 * A list with {@code x-kubernetes-list-type: map}. In {@code a + b}, an element of {@code b}
 * replaces the element of {@code a} that has the same keys.
 */
final class JsonKeyedList extends AbstractList<Object> implements SetOrMapList, RandomAccess {

    private final List<Object> elements;

    private final List<String> keys;

    JsonKeyedList(List<Object> elements, List<String> keys) {
        this.elements = elements;
        this.keys = keys;
    }

    @Override
    public Object get(int index) {
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public boolean sameAs(List<?> other, CostBudget budget) {
        if (size() != other.size()) {
            return false;
        }
        Map<List<@Nullable Object>, Object> there = new HashMap<>();
        other.forEach(element -> there.put(key(element), element));
        return stream()
                .allMatch(element -> {
                    Object match = there.get(key(element));
                    return match != null && CelValues.equal(element, match, budget);
                });
    }

    @Override
    public List<Object> merge(List<?> other, CostBudget budget) {
        budget.chargeWork(size() + (long) other.size());
        var merged = new ArrayList<Object>(this);
        Map<List<@Nullable Object>, Integer> places = new HashMap<>();
        for (int index = 0; index < merged.size(); index++) {
            places.put(key(merged.get(index)), index);
        }
        for (Object element : other) {
            Integer place = places.get(key(element));
            if (place == null) {
                merged.add(element);
            } else {
                merged.set(place, element);
            }
        }
        return new JsonKeyedList(merged, keys);
    }

    private List<@Nullable Object> key(Object element) {
        var key = new ArrayList<@Nullable Object>();
        for (String name : keys) {
            String field = FieldNameEscaping.escape(name);
            key.add(element instanceof ObjectValue o && field != null ? o.field(field) : null);
        }
        return key;
    }
}
