package dev.kaptan.cli.supervisor;

/** Computes the default heap limit of a cluster. The heap grows to this limit only when needed. */
public final class HeapLimitCalculator {

    private static final long MINIMUM = 512L << 20;

    /** The upper bound; with a larger heap, a full serial collection exceeds client timeouts. */
    private static final long MAXIMUM = 8L << 30;

    private static final long SERVICES = 320L << 20;

    private HeapLimitCalculator() {}

    /**
     * Returns a quarter of the memory, within bounds, and at least what the existing store needs.
     *
     * @param memoryBytes the host's memory, or the limit of the container that Kaptan runs in
     * @return the limit in bytes
     */
    static long of(long memoryBytes, long storeBytes) {
        return Math.max(Math.clamp(memoryBytes / 4, MINIMUM, MAXIMUM), neededFor(storeBytes));
    }

    /** Returns the heap, in bytes, needed by the services and a store of this size on disk. */
    public static long neededFor(long storeBytes) {
        return SERVICES + storeBytes * 5 / 2;
    }
}
