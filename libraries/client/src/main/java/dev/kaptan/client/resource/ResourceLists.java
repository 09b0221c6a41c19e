package dev.kaptan.client.resource;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts API resource lists to {@link ComputeResourceAmounts}, rounding fractions up as upstream
 * does.
 */
public final class ResourceLists {

    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);

    private ResourceLists() {}

    public static ComputeResourceAmounts resources(@Nullable Map<String, Quantity> quantities) {
        if (quantities == null || quantities.isEmpty()) {
            return ComputeResourceAmounts.NONE;
        }
        long cpu = 0;
        long memory = 0;
        long ephemeral = 0;
        var extended = new HashMap<String, Long>();
        for (var entry : quantities.entrySet()) {
            switch (entry.getKey()) {
                case "cpu" -> cpu = whole(entry.getValue(), 3);
                case "memory" -> memory = whole(entry.getValue(), 0);
                case "ephemeral-storage" -> ephemeral = whole(entry.getValue(), 0);
                default -> extended.put(entry.getKey(), whole(entry.getValue(), 0));
            }
        }
        return new ComputeResourceAmounts(cpu, memory, ephemeral, extended);
    }

    /** Returns the quantity times 10^{@code shift}, rounded up. */
    public static long whole(Quantity quantity, int shift) {
        return quantity.getNumericalAmount()
                .scaleByPowerOfTen(shift)
                .setScale(0, RoundingMode.CEILING)
                .min(LARGEST)
                .longValue();
    }
}
