package dev.kaptan.agent.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The CPU and memory usage of the whole host.
 *
 * @param cpuNanos non-idle CPU time since boot
 * @param memoryWorkingSetBytes total memory minus available memory
 */
public record HostUsage(long cpuNanos, long memoryWorkingSetBytes) {
    /**
     * /proc/stat reports CPU time in hundredths of a second (USER_HZ), whatever the kernel's HZ.
     */
    private static final long NANOS_PER_TICK = 10_000_000;

    private static final int IDLE = 4;
    private static final int IO_WAIT = 5;
    private static final int GUEST = 9;

    public static HostUsage now() {
        return of(lines("/proc/stat").getFirst(), lines("/proc/meminfo"));
    }

    /**
     * The host's memory beyond its working set.
     *
     * @param usedBytes all memory that is not free, including the page cache
     */
    public record Memory(long usedBytes, long anonymousBytes) {
        public static Memory now() {
            var meminfo = lines("/proc/meminfo");
            long used = kib(meminfo, "MemTotal:") - kib(meminfo, "MemFree:");
            return new Memory(used * 1024, kib(meminfo, "AnonPages:") * 1024);
        }
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static HostUsage of(String cpuLine, List<String> meminfo) {
        var fields = cpuLine.trim().split("\\s+");
        long ticks = 0;
        for (int i = 1; i < Math.min(fields.length, GUEST); i++) {
            ticks += i == IDLE || i == IO_WAIT ? 0 : Long.parseLong(fields[i]);
        }
        long used = kib(meminfo, "MemTotal:") - kib(meminfo, "MemAvailable:");
        return new HostUsage(ticks * NANOS_PER_TICK, used * 1024);
    }

    private static long kib(List<String> meminfo, String name) {
        return meminfo.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }
}
