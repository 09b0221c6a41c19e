package dev.kaptan.agent.eviction;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodRequests;
import dev.kaptan.agent.spec.QuantityFormatter;
import dev.kaptan.agent.spec.ResourceAmounts;

import java.util.function.ToLongFunction;

/** Why a Pod had to go, in upstream's words, each with a blank at its end. */
final class EvictionMessages {
    private static final String[] UNITS = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};

    private EvictionMessages() {}

    static String of(EvictionThreshold threshold, SignalObservation room, EvictionCandidate candidate) {
        var signal = threshold.signal();
        var text =
                new StringBuilder("The node was low on resource: %s. ".formatted(signal.resource()))
                        .append(
                                "Threshold quantity: %s, available: %s. "
                                        .formatted(
                                                least(threshold, room),
                                                amount(signal, room.available())));
        if (signal.counts()) {
            return text.toString(); // nobody requests any of these
        }
        ToLongFunction<ResourceAmounts> amount =
                signal == EvictionSignal.MEMORY ? ResourceAmounts::memoryBytes : ResourceAmounts::diskBytes;
        for (var container : PodContainer.all(candidate.pod())) {
            long request = amount.applyAsLong(PodRequests.of(container));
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

    /** Upstream takes every part of a whole for bytes. */
    private static String least(EvictionThreshold threshold, SignalObservation room) {
        long least = threshold.least().of(room.capacity());
        return threshold.least().amount() > 0
                ? amount(threshold.signal(), least)
                : QuantityFormatter.binary(least);
    }

    private static String amount(EvictionSignal signal, long amount) {
        return signal.counts() ? QuantityFormatter.decimal(amount) : QuantityFormatter.binary(amount);
    }

    /** For people: {@code 1.5 GiB}. */
    static String human(long bytes) {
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
