package dev.kaptan.cel.value;

import java.util.List;

/**
 * A list with {@code x-kubernetes-list-type} {@code set} or {@code map}. Equality ignores order,
 * and {@code +} merges.
 */
public interface SetOrMapList extends List<Object> {

    boolean sameAs(List<?> other, CostBudget budget);

    List<Object> merge(List<?> other, CostBudget budget);
}
