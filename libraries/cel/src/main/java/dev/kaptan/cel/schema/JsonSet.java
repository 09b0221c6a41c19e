package dev.kaptan.cel.schema;

import dev.kaptan.cel.value.CelValues;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.SetOrMapList;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/**
 * A list with {@code x-kubernetes-list-type: set}. Equality ignores order, and {@code +} appends
 * only missing elements.
 */
final class JsonSet extends AbstractList<Object> implements SetOrMapList, RandomAccess {

    private final List<Object> elements;

    JsonSet(List<Object> elements) {
        this.elements = elements;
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
        return size() == other.size()
                && stream().allMatch(element -> contains(other, element, budget));
    }

    @Override
    public List<Object> merge(List<?> other, CostBudget budget) {
        var merged = new ArrayList<Object>(this);
        for (Object element : other) {
            if (!contains(merged, element, budget)) {
                merged.add(element);
            }
        }
        return new JsonSet(merged);
    }

    private static boolean contains(List<?> list, Object element, CostBudget budget) {
        return list.stream().anyMatch(each -> CelValues.equal(each, element, budget));
    }
}
