package dev.kaptan.agent.pressure;

import dev.kaptan.agent.spec.Amounts;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodRequests;
import dev.kaptan.agent.spec.QuantityText;

import java.util.function.ToLongFunction;

/** Why a Pod had to go, in upstream's words, each with a blank at its end. */
final class EvictionText {
    private static final String[] UNITS = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};

    private EvictionText() {}

    static String of(Threshold threshold, Room room, Candidate candidate) {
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
        ToLongFunction<Amounts> amount =
                signal == Signal.MEMORY ? Amounts::memoryBytes : Amounts::diskBytes;
        for (var container : PodContainer.all(candidate.pod())) {
            long request = amount.applyAsLong(PodRequests.of(container));
            long usage = candidate.usage().getOrDefault(container.name(), 0L);
            if (usage > request) {
                text.append(
                        "Container %s was using %s, request is %s, has larger consumption of %s. "
                                .formatted(
                                        container.name(),
                                        QuantityText.binary(usage),
                                        QuantityText.binary(request),
                                        signal.resource()));
            }
        }
        return text.toString();
    }

    /** Upstream takes every part of a whole for bytes. */
    private static String least(Threshold threshold, Room room) {
        long least = threshold.least().of(room.capacity());
        return threshold.least().amount() > 0
                ? amount(threshold.signal(), least)
                : QuantityText.binary(least);
    }

    private static String amount(Signal signal, long amount) {
        return signal.counts() ? QuantityText.decimal(amount) : QuantityText.binary(amount);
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
