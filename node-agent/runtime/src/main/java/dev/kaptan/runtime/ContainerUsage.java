package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * The CPU and memory usage of a container.
 *
 * @param cpuNanos CPU time since it was started
 * @param memoryWorkingSetBytes used memory without the immediately reclaimable page cache
 * @param memoryRssBytes anonymous memory
 */
public record ContainerUsage(
        Instant at, long cpuNanos, long memoryWorkingSetBytes, long memoryRssBytes) {

    public ContainerUsage {
        requireNonNull(at, "at");
        ArgumentChecks.notNegative("cpuNanos", cpuNanos);
        ArgumentChecks.notNegative("memoryWorkingSetBytes", memoryWorkingSetBytes);
        ArgumentChecks.notNegative("memoryRssBytes", memoryRssBytes);
    }
}
