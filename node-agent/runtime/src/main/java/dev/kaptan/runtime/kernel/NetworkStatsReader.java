package dev.kaptan.runtime.kernel;

import dev.kaptan.runtime.ExtendedContainerStats.InterfaceStats;
import dev.kaptan.runtime.ExtendedContainerStats.TrafficCounters;

import java.util.List;

/** Reads {@code /proc/PID/net/dev}, which shows the interfaces that the process sees (proc(5)). */
final class NetworkStatsReader {

    private static final int FIELDS = 16;
    private static final int SENT = 8;

    private NetworkStatsReader() {}

    /** Parses the interface lines, skipping the header and the loopback interface. */
    static List<InterfaceStats> of(String text) {
        return text.lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2 && !parts[0].strip().equals("lo"))
                .map(parts -> of(parts[0].strip(), parts[1].strip().split("\\s+")))
                .toList();
    }

    private static InterfaceStats of(String name, String[] fields) {
        return fields.length < FIELDS
                ? new InterfaceStats(name, TrafficCounters.NONE, TrafficCounters.NONE)
                : new InterfaceStats(name, traffic(fields, 0), traffic(fields, SENT));
    }

    private static TrafficCounters traffic(String[] fields, int from) {
        return new TrafficCounters(
                Long.parseLong(fields[from]),
                Long.parseLong(fields[from + 1]),
                Long.parseLong(fields[from + 2]),
                Long.parseLong(fields[from + 3]));
    }
}
