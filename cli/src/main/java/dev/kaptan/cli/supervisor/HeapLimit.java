package dev.kaptan.cli.supervisor;

/** The default heap limit of a cluster. The heap only grows to it when the objects need it. */
public final class HeapLimit {

    private static final long MINIMUM = 512L << 20;

    /** Beyond this, a full collection of the serial collector outlasts clients' timeouts. */
    private static final long MAXIMUM = 8L << 30;

    private static final long SERVICES = 320L << 20;

    private HeapLimit() {}

    /**
     * A quarter of the memory, within bounds, and at least what the existing store needs.
     *
     * @param memoryBytes of the host, or the limit of the container that Kaptan runs in
     * @return bytes
     */
    static long of(long memoryBytes, long storeBytes) {
        return Math.max(Math.clamp(memoryBytes / 4, MINIMUM, MAXIMUM), neededFor(storeBytes));
    }

    /** The heap, in bytes, that a store of this size on disk needs beside the services. */
    public static long neededFor(long storeBytes) {
        return SERVICES + storeBytes * 5 / 2;
    }
}
