package dev.kaptan.cel.value;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The result of list concatenation. Successive results share their storage, so a comprehension that
 * appends one element per step does not copy the list each time.
 */
public final class ConcatenatedList extends AbstractList<Object> implements RandomAccess {

    private final ArrayList<Object> elements;
    private final int size;

    private ConcatenatedList(ArrayList<Object> elements) {
        this.elements = elements;
        this.size = elements.size();
    }

    /** Concatenates two lists. */
    public static List<Object> join(List<?> first, List<?> second, CostBudget budget) {
        budget.chargeWork(second.size());
        if (first instanceof ConcatenatedList grown && grown.size == grown.elements.size()) {
            grown.elements.addAll(second);
            return new ConcatenatedList(grown.elements);
        }
        budget.chargeWork(first.size());
        var elements = new ArrayList<Object>(first.size() + second.size() + 8);
        elements.addAll(first);
        elements.addAll(second);
        return new ConcatenatedList(elements);
    }

    @Override
    public Object get(int index) {
        if (index >= size) {
            throw new IndexOutOfBoundsException(index);
        }
        return elements.get(index);
    }

    @Override
    public int size() {
        return size;
    }
}
