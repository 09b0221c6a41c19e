package dev.kaptan.state.mvcc;

import java.util.Arrays;
import java.util.Comparator;

/**
 * The sort order of a range read.
 *
 * @param afterLimit whether to read limit + 1 keys in key order first and sort only those. etcd
 *     does this if a request has a sort target but no sort order.
 */
public record RangeSort(SortTarget target, boolean descending, boolean afterLimit) {

    /** Ascending key order, which is the stored order. */
    public static final RangeSort NONE = new RangeSort(SortTarget.KEY, false);

    /** Creates a sort order that sorts all keys before the limit is applied. */
    public RangeSort(SortTarget target, boolean descending) {
        this(target, descending, false);
    }

    /** The field to sort by. */
    public enum SortTarget {
        KEY,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE
    }

    boolean isStoredOrder() {
        return target == SortTarget.KEY && !descending;
    }

    /** Returns whether the key scan can stop at the limit. */
    boolean limitsInStoredOrder() {
        return afterLimit || isStoredOrder();
    }

    Comparator<KeyValue> comparator() {
        Comparator<KeyValue> ascending =
                switch (target) {
                    case KEY -> (one, other) -> Arrays.compareUnsigned(one.key(), other.key());
                    case VERSION -> Comparator.comparingLong(KeyValue::version);
                    case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
                    case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
                    case VALUE ->
                            (one, other) -> Arrays.compareUnsigned(one.value(), other.value());
                };
        return descending ? ascending.reversed() : ascending;
    }
}
