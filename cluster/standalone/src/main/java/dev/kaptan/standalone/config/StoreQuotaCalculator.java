package dev.kaptan.standalone.config;

/**
 * Computes the store's quota when it shares the heap with the other services. The heap holds one
 * copy of the data per store member and one more for the API server.
 */
final class StoreQuotaCalculator {

    /**
     * The heap reserved for the services themselves and their in-flight requests, excluding stored
     * objects.
     */
    private static final long SERVICES_HEAP_BYTES = 240L << 20;

    /** The smallest quota that the store accepts. */
    private static final long MIN_QUOTA_BYTES = 16L << 20;

    private StoreQuotaCalculator() {}

    /** Returns the quota of each member in bytes. */
    static long bytes(long heapBytes, int members) {
        return Math.max(MIN_QUOTA_BYTES, (heapBytes - SERVICES_HEAP_BYTES) / (members + 1));
    }
}
