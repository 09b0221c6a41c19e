package dev.kaptan.agent.spec;

import io.fabric8.kubernetes.api.model.Quantity;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Amounts of the resources that a node allocates to Pods.
 *
 * @param diskBytes {@code ephemeral-storage}
 * @param others huge pages and extended resources, by name, in whole units
 */
public record ResourceAmounts(
        long cpuMillis, long memoryBytes, long diskBytes, Map<String, Long> others) {

    public static final ResourceAmounts NONE = new ResourceAmounts(0, 0, 0);

    private static final Set<String> STANDARD_RESOURCES =
            Set.of("cpu", "memory", "ephemeral-storage");

    public ResourceAmounts {
        others = Map.copyOf(others);
    }

    public ResourceAmounts(long cpuMillis, long memoryBytes, long diskBytes) {
        this(cpuMillis, memoryBytes, diskBytes, Map.of());
    }

    public static ResourceAmounts of(Map<String, Quantity> resources) {
        var others = new HashMap<String, Long>();
        for (var name : resources.keySet()) {
            if (!STANDARD_RESOURCES.contains(name)) {
                others.put(name, rounded(resources, name, 1));
            }
        }
        return new ResourceAmounts(
                rounded(resources, "cpu", 1000),
                rounded(resources, "memory", 1),
                rounded(resources, "ephemeral-storage", 1),
                others);
    }

    /** Returns the amount of a resource by its API name, or 0 if it is absent. */
    public long of(String resource) {
        return switch (resource) {
            case "cpu" -> cpuMillis;
            case "memory" -> memoryBytes;
            case "ephemeral-storage" -> diskBytes;
            default -> others.getOrDefault(resource, 0L);
        };
    }

    /** Upstream's {@code IsExtendedResourceName}. */
    public static boolean isExtended(String name) {
        return name.contains("/") && !name.contains("kubernetes.io/");
    }

    private static long rounded(Map<String, Quantity> resources, String name, int units) {
        var quantity = resources.get(name);
        return quantity == null
                ? 0
                : Quantity.getAmountInBytes(quantity)
                        .multiply(BigDecimal.valueOf(units))
                        .setScale(0, RoundingMode.CEILING)
                        .longValue();
    }

    public ResourceAmounts plus(ResourceAmounts other) {
        return new ResourceAmounts(
                cpuMillis + other.cpuMillis,
                memoryBytes + other.memoryBytes,
                diskBytes + other.diskBytes,
                merged(other, Long::sum));
    }

    ResourceAmounts max(ResourceAmounts other) {
        return new ResourceAmounts(
                Math.max(cpuMillis, other.cpuMillis),
                Math.max(memoryBytes, other.memoryBytes),
                Math.max(diskBytes, other.diskBytes),
                merged(other, Math::max));
    }

    private Map<String, Long> merged(ResourceAmounts other, BinaryOperator<Long> how) {
        if (other.others.isEmpty()) {
            return others;
        }
        var all = new HashMap<>(others);
        other.others.forEach((name, amount) -> all.merge(name, amount, how));
        return all;
    }
}
