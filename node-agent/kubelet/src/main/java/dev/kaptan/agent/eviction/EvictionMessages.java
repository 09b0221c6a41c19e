package dev.kaptan.agent.eviction;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.QuantityFormatter;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import java.util.function.ToLongFunction;

/** Formats eviction messages exactly as upstream does, including the trailing space. */
final class EvictionMessages {
    private static final String[] UNITS = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};

    private EvictionMessages() {}

    static String of(
            EvictionThreshold threshold,
            SignalObservation observation,
            EvictionCandidate candidate) {
        var signal = threshold.signal();
        var text =
                new StringBuilder("The node was low on resource: %s. ".formatted(signal.resource()))
                        .append(
                                "Threshold quantity: %s, available: %s. "
                                        .formatted(
                                                thresholdQuantity(threshold, observation),
                                                amount(signal, observation.available())));
        if (signal.isCount()) {
            return text.toString(); // these resources have no requests
        }
        ToLongFunction<ComputeResourceAmounts> amount =
                signal == EvictionSignal.MEMORY
                        ? ComputeResourceAmounts::memoryBytes
                        : ComputeResourceAmounts::ephemeralBytes;
        for (var container : PodContainer.all(candidate.pod())) {
            long request = amount.applyAsLong(PodRequests.ofContainer(container.spec()));
            long usage = candidate.usage().getOrDefault(container.name(), 0L);
            if (usage > request) {
                text.append(
                        "Container %s was using %s, request is %s, has larger consumption of %s. "
                                .formatted(
                                        container.name(),
                                        QuantityFormatter.binary(usage),
                                        QuantityFormatter.binary(request),
                                        signal.resource()));
            }
        }
        return text.toString();
    }

    /**
     * Formats a threshold as a quantity. Like upstream, uses binary units for a percentage
     * threshold, even for inodes and PIDs.
     */
    private static String thresholdQuantity(
            EvictionThreshold threshold, SignalObservation observation) {
        long least = threshold.minAvailable().of(observation.capacity());
        return threshold.minAvailable().amount() > 0
                ? amount(threshold.signal(), least)
                : QuantityFormatter.binary(least);
    }

    private static String amount(EvictionSignal signal, long amount) {
        return signal.isCount()
                ? QuantityFormatter.decimal(amount)
                : QuantityFormatter.binary(amount);
    }

    /** Formats bytes in human-readable form, such as {@code 1.5 GiB}. */
    static String humanReadable(long bytes) {
        double rest = bytes;
        int unit = 0;
        while (rest >= 1024 && unit < 4) {
            rest /= 1024;
            unit++;
        }
        return unit == 0
                ? bytes + " B"
                : String.format(java.util.Locale.ROOT, "%.1f %sB", rest, UNITS[unit]);
    }
}
