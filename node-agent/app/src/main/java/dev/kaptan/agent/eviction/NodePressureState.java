package dev.kaptan.agent.eviction;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a node runs out of, and since when. Pure: each look makes the next one of the last.
 *
 * @param met thresholds that are met, with the time since when
 * @param seen when each condition was last seen
 */
record NodePressureState(Map<EvictionThreshold, Instant> met, Map<PressureCondition, Instant> seen) {

    static final NodePressureState NONE = new NodePressureState(Map.of(), Map.of());

    NodePressureState {
        met = Map.copyOf(met);
        seen = Map.copyOf(seen);
    }

    NodePressureState next(List<EvictionThreshold> thresholds, Map<EvictionSignal, SignalObservation> rooms, Instant now) {
        var stillMet = new HashMap<EvictionThreshold, Instant>();
        var lastSeen = new EnumMap<PressureCondition, Instant>(PressureCondition.class);
        lastSeen.putAll(seen);
        for (var threshold : thresholds) {
            var room = rooms.get(threshold.signal());
            boolean lasts = met.containsKey(threshold);
            if (room != null && (lasts ? threshold.lasts(room) : threshold.isMet(room))) {
                stillMet.put(threshold, met.getOrDefault(threshold, now));
                lastSeen.put(threshold.signal().condition(), now);
            }
        }
        return new NodePressureState(stillMet, lastSeen);
    }

    /**
     * Conditions that the Node shows.
     *
     * @param transition for how long each stays after it was last seen, so that it does not flap
     */
    Set<PressureCondition> conditions(Duration transition, Instant now) {
        var conditions = EnumSet.noneOf(PressureCondition.class);
        seen.forEach((condition, at) -> {
            if (now.isBefore(at.plus(transition)) || at.equals(now)) {
                conditions.add(condition);
            }
        });
        return conditions;
    }

    /** The most urgent threshold whose grace period has passed; null if no Pod must go. */
    @Nullable EvictionThreshold due(Instant now) {
        return met.entrySet().stream()
                .filter(entry -> !now.isBefore(entry.getValue().plus(entry.getKey().grace())))
                .map(Map.Entry::getKey)
                .min(Comparator.comparing(EvictionThreshold::signal).thenComparing(EvictionThreshold::grace))
                .orElse(null);
    }
}
