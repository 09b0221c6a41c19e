package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;

/**
 * The keys from {@code start} (inclusive) to {@code end} (exclusive), compared as unsigned bytes. A
 * null {@code end} means no upper bound.
 */
public record KeyRange(byte[] start, byte @Nullable [] end) {
    static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    /**
     * Creates a range from etcd's {@code key} and {@code range_end}. An empty end selects the
     * single key; an end of one zero byte selects all keys from {@code key} onwards.
     */
    public static KeyRange of(byte[] key, byte[] rangeEnd) {
        if (rangeEnd.length == 0) {
            return single(key);
        }
        if (rangeEnd.length == 1 && rangeEnd[0] == 0) {
            return new KeyRange(key, null);
        }
        return new KeyRange(key, rangeEnd);
    }

    public static KeyRange single(byte[] key) {
        return new KeyRange(key, Arrays.copyOf(key, key.length + 1));
    }

    /** Returns etcd's {@code range_end}: empty for a single key, one zero byte if unbounded. */
    public byte[] rangeEnd() {
        if (end == null) {
            return new byte[1];
        }
        return isSingle() ? new byte[0] : end.clone();
    }

    public boolean contains(byte[] key) {
        return Arrays.compareUnsigned(key, start) >= 0
                && (end == null || Arrays.compareUnsigned(key, end) < 0);
    }

    /** Returns whether the range contains only its start key. */
    public boolean isSingle() {
        return end != null
                && end.length == start.length + 1
                && end[start.length] == 0
                && Arrays.equals(start, 0, start.length, end, 0, start.length);
    }

    public boolean isEmpty() {
        return end != null && Arrays.compareUnsigned(start, end) >= 0;
    }

    int count(OrderStatisticTree<byte[], ?> tree) {
        return tree.count(start, end);
    }

    /** Visits the values in this range in key order until the visitor returns false. */
    <V> void visit(OrderStatisticTree<byte[], V> tree, Predicate<V> visitor) {
        tree.visit(start, end, visitor);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyRange range
                && Arrays.equals(start, range.start)
                && Arrays.equals(end, range.end);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(start) + Arrays.hashCode(end);
    }
}
