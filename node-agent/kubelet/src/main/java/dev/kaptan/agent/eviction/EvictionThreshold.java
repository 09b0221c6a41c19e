package dev.kaptan.agent.eviction;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An eviction threshold, such as {@code memory.available<100Mi} or {@code nodefs.available<10%}.
 *
 * @param minAvailable the amount that must remain available
 * @param minReclaim the additional amount needed before a crossed threshold is resolved
 * @param grace how long the threshold may be crossed before Pods are evicted; zero for a hard
 *     threshold
 */
record EvictionThreshold(
        EvictionSignal signal,
        ThresholdValue minAvailable,
        ThresholdValue minReclaim,
        Duration grace) {

    /** Parses a list in the format of the kubelet's {@code --eviction-hard}. */
    static List<EvictionThreshold> parse(String list, Duration grace) {
        return entries(list)
                .map(one -> split(one, "<", "eviction threshold"))
                .map(one ->
                        new EvictionThreshold(
                                EvictionSignal.of(one[0]),
                                ThresholdValue.parse(one[1]),
                                ThresholdValue.ZERO,
                                grace))
                .toList();
    }

    /** Parses a list in the format of the kubelet's {@code --eviction-minimum-reclaim}. */
    static Map<EvictionSignal, ThresholdValue> parseReclaims(String list) {
        var reclaims = new EnumMap<EvictionSignal, ThresholdValue>(EvictionSignal.class);
        entries(list)
                .map(one -> split(one, "=", "eviction minimum reclaim"))
                .forEach(one ->
                        reclaims.put(EvictionSignal.of(one[0]), ThresholdValue.parse(one[1])));
        return reclaims;
    }

    private static Stream<String> entries(String list) {
        return Arrays.stream(list.split(",")).map(String::strip).filter(one -> !one.isEmpty());
    }

    private static String[] split(String text, String operator, String what) {
        var parts = text.split(operator, 2);
        if (parts.length != 2) {
            throw new IllegalArgumentException(
                    "invalid %s syntax %s, expected <signal>%s<value>"
                            .formatted(what, text, operator.equals("<") ? "<operator>" : operator));
        }
        return new String[] {parts[0].strip(), parts[1].strip()};
    }

    EvictionThreshold withMinReclaim(Map<EvictionSignal, ThresholdValue> reclaims) {
        return new EvictionThreshold(
                signal, minAvailable, reclaims.getOrDefault(signal, ThresholdValue.ZERO), grace);
    }

    boolean isMet(SignalObservation observation) {
        return observation.available() < minAvailable.of(observation.capacity());
    }

    /** Returns whether a crossed threshold is still unresolved, given the minimum reclaim. */
    boolean isStillMet(SignalObservation observation) {
        long capacity = observation.capacity();
        return observation.available() < minAvailable.of(capacity) + minReclaim.of(capacity);
    }

    boolean isHard() {
        return grace.isZero();
    }
}
