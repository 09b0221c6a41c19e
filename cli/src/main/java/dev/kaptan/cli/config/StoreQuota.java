package dev.kaptan.cli.config;

/**
 * How much the store may hold where it shares its heap with the other services. What the API server
 * serves lies there once more, and once for each further member of the store.
 */
final class StoreQuota {

    /** What all services need beside the objects: at rest, and for the requests under way. */
    private static final long SERVICES = 240L << 20;

    /** The least that the store takes as a quota. */
    private static final long LEAST = 16L << 20;

    private StoreQuota() {}

    /** The quota of each member in bytes. */
    static long bytes(long heapBytes, int members) {
        return Math.max(LEAST, (heapBytes - SERVICES) / (members + 1));
    }
}
