package dev.kaptan.standalone.supervisor;

/** Computes the default heap limit of a cluster. The heap grows to this limit only when needed. */
public final class HeapLimitCalculator {

    private static final long MINIMUM = 512L << 20;

    /** The largest default heap limit, which leaves the memory of a large host to its Pods. */
    private static final long MAXIMUM = 8L << 30;

    private static final long SERVICES = 320L << 20;

    private HeapLimitCalculator() {}

    /**
     * Returns the heap limit in bytes: a quarter of the memory, clamped to fixed bounds, but at
     * least what the existing store needs.
     *
     * @param memoryBytes the host's memory, or the limit of the container that Kaptan runs in
     */
    static long of(long memoryBytes, long storeBytes) {
        return Math.max(Math.clamp(memoryBytes / 4, MINIMUM, MAXIMUM), neededFor(storeBytes));
    }

    /** Returns the heap, in bytes, needed by the services and a store of this size on disk. */
    public static long neededFor(long storeBytes) {
        return SERVICES + storeBytes * 5 / 2;
    }
}
