package dev.kaptan.api.engine.registry.metrics;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.Instant;

/**
 * What a container or node had used at a moment.
 *
 * @param start when it began to count; null if unknown
 * @param cpuNanos CPU time since then
 * @param memoryBytes in use at the moment
 */
record UsageCounters(Instant at, @Nullable Instant start, long cpuNanos, long memoryBytes) {

    /**
     * @param stats with the kubelet's {@code cpu} and {@code memory}
     * @param otherwise when it was read, for agents that do not say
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

    /** The usage since an earlier moment, or since it started; null if too little is known. */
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
