package dev.kaptan.agent.eviction;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * When a node counts as under pressure: {@code memory.available<100Mi} or {@code
 * nodefs.available<10%}.
 *
 * @param least that must be left
 * @param reclaim how much more there must be before a threshold that was met counts as cleared
 * @param grace how long pressure may last before Pods must go; zero for a hard threshold
 */
record EvictionThreshold(EvictionSignal signal, ThresholdValue least, ThresholdValue reclaim, Duration grace) {

    /** Reads a list in the notation of the kubelet's {@code --eviction-hard}. */
    static List<EvictionThreshold> parse(String list, Duration grace) {
        return entries(list)
                .map(one -> split(one, "<", "eviction threshold"))
                .map(one ->
                        new EvictionThreshold(EvictionSignal.of(one[0]), ThresholdValue.parse(one[1]), ThresholdValue.NOTHING, grace))
                .toList();
    }

    /** Reads a list in the notation of the kubelet's {@code --eviction-minimum-reclaim}. */
    static Map<EvictionSignal, ThresholdValue> parseReclaims(String list) {
        var reclaims = new EnumMap<EvictionSignal, ThresholdValue>(EvictionSignal.class);
        entries(list)
                .map(one -> split(one, "=", "eviction minimum reclaim"))
                .forEach(one -> reclaims.put(EvictionSignal.of(one[0]), ThresholdValue.parse(one[1])));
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

    EvictionThreshold reclaiming(Map<EvictionSignal, ThresholdValue> reclaims) {
        return new EvictionThreshold(signal, least, reclaims.getOrDefault(signal, ThresholdValue.NOTHING), grace);
    }

    boolean isMet(SignalObservation room) {
        return room.available() < least.of(room.capacity());
    }

    /** Whether one that was met has not been cleared yet. */
    boolean lasts(SignalObservation room) {
        long capacity = room.capacity();
        return room.available() < least.of(capacity) + reclaim.of(capacity);
    }

    boolean isHard() {
        return grace.isZero();
    }
}
