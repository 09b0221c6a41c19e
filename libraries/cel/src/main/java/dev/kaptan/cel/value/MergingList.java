package dev.kaptan.cel.value;

import java.util.List;

/**
 * A list whose elements are told apart by value or by keys ({@code x-kubernetes-list-type} {@code
 * set} and {@code map}): equal in any order, and {@code +} merges.
 */
public interface MergingList extends List<Object> {

    boolean sameAs(List<?> other, CostBudget budget);

    List<Object> merge(List<?> other, CostBudget budget);
}
