package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;

/**
 * The usage counters of a container or node at one point in time.
 *
 * @param start when counting started; null if unknown
 * @param cpuNanos the CPU time since then
 * @param memoryBytes the memory currently in use
 */
record UsageCounters(Instant at, @Nullable Instant start, long cpuNanos, long memoryBytes) {

    /**
     * Parses the counters of a container or node.
     *
     * @param stats the kubelet's stats with {@code cpu} and {@code memory}
     * @param otherwise the read time, used if the kubelet provides no timestamp
     */
    static UsageCounters of(ObjectNode stats, Instant otherwise) {
        var at = time(Json.text(stats, "cpu", "time"));
        return new UsageCounters(
                at == null ? otherwise : at,
                time(Json.text(stats, "startTime")),
                Json.at(stats, "cpu", "usageCoreNanoSeconds").asLong(0),
                Json.at(stats, "memory", "workingSetBytes").asLong(0));
    }

    private static @Nullable Instant time(String text) {
        return text.isEmpty() ? null : Instant.parse(text);
    }

    /**
     * Returns the usage since an earlier sample or since the start, or null if there is not enough
     * data.
     */
    @Nullable ResourceUsage since(@Nullable UsageCounters before) {
        if (before != null && before.cpuNanos <= cpuNanos && before.at.isBefore(at)) {
            return usage(cpuNanos - before.cpuNanos, Duration.between(before.at, at));
        }
        return start == null || !start.isBefore(at)
                ? null
                : usage(cpuNanos, Duration.between(start, at));
    }

    private ResourceUsage usage(long nanos, Duration time) {
        return new ResourceUsage((long) (nanos / (time.toNanos() / 1e9)), memoryBytes);
    }
}
