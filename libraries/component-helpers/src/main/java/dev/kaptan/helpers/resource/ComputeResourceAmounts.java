package dev.kaptan.helpers.resource;

import java.util.HashMap;
import java.util.Map;

/**
 * Amounts of Node resources: CPU in millicores, memory and ephemeral storage in bytes, and extended
 * resources (huge pages, devices) in whole units.
 */
public record ComputeResourceAmounts(
        long cpuMillis, long memoryBytes, long ephemeralBytes, Map<String, Long> extended) {

    public static final ComputeResourceAmounts NONE = new ComputeResourceAmounts(0, 0, 0, Map.of());

    public ComputeResourceAmounts {
        extended = Map.copyOf(extended);
    }

    public ComputeResourceAmounts plus(ComputeResourceAmounts other) {
        return new ComputeResourceAmounts(
                cpuMillis + other.cpuMillis,
                memoryBytes + other.memoryBytes,
                ephemeralBytes + other.ephemeralBytes,
                merged(other.extended, 1));
    }

    public ComputeResourceAmounts minus(ComputeResourceAmounts other) {
        return new ComputeResourceAmounts(
                cpuMillis - other.cpuMillis,
                memoryBytes - other.memoryBytes,
                ephemeralBytes - other.ephemeralBytes,
                merged(other.extended, -1));
    }

    /** Returns the per-resource maximum of the two amounts. */
    public ComputeResourceAmounts max(ComputeResourceAmounts other) {
        var larger = new HashMap<>(extended);
        other.extended.forEach((name, amount) -> larger.merge(name, amount, Math::max));
        return new ComputeResourceAmounts(
                Math.max(cpuMillis, other.cpuMillis),
                Math.max(memoryBytes, other.memoryBytes),
                Math.max(ephemeralBytes, other.ephemeralBytes),
                larger);
    }

    public long extended(String name) {
        return extended.getOrDefault(name, 0L);
    }

    private Map<String, Long> merged(Map<String, Long> others, int sign) {
        if (others.isEmpty()) {
            return extended;
        }
        var sum = new HashMap<>(extended);
        others.forEach((name, amount) -> sum.merge(name, sign * amount, Long::sum));
        sum.values().removeIf(amount -> amount == 0);
        return sum;
    }

    /** Returns the amount of a resource by its API name, or 0 if it is absent. */
    public long get(String name) {
        return switch (name) {
            case "cpu" -> cpuMillis;
            case "memory" -> memoryBytes;
            case "ephemeral-storage" -> ephemeralBytes;
            default -> extended(name);
        };
    }

    /**
     * Returns whether the name is an extended resource (upstream's {@code IsExtendedResourceName}).
     */
    public static boolean isExtended(String name) {
        return name.contains("/") && !name.contains("kubernetes.io/");
    }
}
