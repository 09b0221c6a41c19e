package dev.kaptan.standalone.supervisor.install;

import java.util.List;
import java.util.stream.Stream;

/** The JVM options that size a cluster's heap and choose its garbage collector (ADR 70). */
final class HeapOptions {

    /** The serial collector pauses for all of a full collection, which grows with the heap. */
    private static final long MAX_SERIAL_BYTES = 1L << 30;

    /** Enough for a start to need few collections. An idle heap shrinks below this. */
    private static final long INITIAL_BYTES = 128L << 20;

    /** Shrinks the heap after a full collection, to return memory to the operating system. */
    private static final List<String> SERIAL =
            List.of(
                    "-XX:+UseSerialGC",
                    "-XX:MinHeapFreeRatio=10",
                    "-XX:MaxHeapFreeRatio=30",
                    "-XX:MarkSweepDeadRatio=0",
                    "-XX:-ShrinkHeapInSteps");

    /** Keeps the heap tight, but with enough free space that marking does not run continuously. */
    private static final List<String> G1 =
            List.of(
                    "-XX:+UseG1GC",
                    "-XX:MaxGCPauseMillis=100",
                    "-XX:MinHeapFreeRatio=20",
                    "-XX:MaxHeapFreeRatio=50",
                    Runtime.version().feature() < 27
                            ? "-XX:InitiatingHeapOccupancyPercent=70"
                            : "-XX:G1IHOP=70",
                    // G1 scales this goal down for a heap far below its limit, and expands a heap
                    // that misses it. The pauses of one mixed collection must not be enough.
                    "-XX:GCTimeRatio=1",
                    // Small steps, rather than doubling. JDKs may differ in what unlocks this.
                    "-XX:+UnlockExperimentalVMOptions",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:G1ExpandByPercentOfAvailable=2",
                    // G1 would give 60% of the heap to new objects, and all of it becomes resident.
                    "-XX:MaxNewSize=128m",
                    // The Pods of one workload repeat most of their strings.
                    "-XX:+UseStringDeduplication",
                    "-XX:G1HeapRegionSize=2m");

    private HeapOptions() {}

    /**
     * Returns the options for a heap limit in bytes.
     *
     * @param stored the bytes of the store's files. The heap starts with room for them, because it
     *     would be marked again at each small step of its growth.
     */
    static List<String> of(long limit, long stored) {
        long initial = Math.min(Math.max(INITIAL_BYTES, 2 * stored), limit / 4);
        var sizes =
                Stream.of(
                        "-Xmx" + (limit >> 20) + "m",
                        "-XX:InitialHeapSize=" + initial,
                        "-XX:MinHeapSize=16m",

                        // Loading the classes of a start is no reason for a collection.
                        "-XX:MetaspaceSize=192m");
        return Stream.concat(sizes, (limit <= MAX_SERIAL_BYTES ? SERIAL : G1).stream()).toList();
    }
}
