package dev.kaptan.agent.node;

import org.jspecify.annotations.Nullable;

import java.util.function.LongUnaryOperator;

/**
 * The memory that a host keeps from its Pods. As in the kubelet, the Pods together are limited to
 * the capacity minus the reservation, and can be allocated that minus the eviction threshold.
 *
 * @param reservedBytes for Kaptan, the engine and the rest of the system; null for the default
 * @param evictionThreshold the hard eviction threshold in bytes, for a capacity in bytes
 */
public record NodeReservation(@Nullable Long reservedBytes, LongUnaryOperator evictionThreshold) {
    public static final NodeReservation NONE = new NodeReservation(0L, capacity -> 0);

    private static final long DEFAULT_BYTES = 1L << 30;

    /** Returns the limit on the Pods of each of the nodes that share a host. */
    public long podMemoryLimit(long capacity, int nodes) {
        long reserved =
                reservedBytes == null ? Math.min(DEFAULT_BYTES, capacity / 4) : reservedBytes;
        return Math.max(0, capacity - reserved) / nodes;
    }

    long allocatableMemory(long capacity, long hugePages, int nodes) {
        return Math.max(
                0,
                podMemoryLimit(capacity, nodes)
                        - hugePages / nodes
                        - evictionThreshold.applyAsLong(capacity));
    }
}
