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
 * The eviction thresholds that a node has crossed, and since when. Immutable: each sync creates a
 * new state.
 *
 * @param met the crossed thresholds, with the time each was first crossed
 * @param lastObserved when each pressure condition was last observed
 */
record NodePressureState(
        Map<EvictionThreshold, Instant> met, Map<PressureCondition, Instant> lastObserved) {

    static final NodePressureState NONE = new NodePressureState(Map.of(), Map.of());

    NodePressureState {
        met = Map.copyOf(met);
        lastObserved = Map.copyOf(lastObserved);
    }

    NodePressureState next(
            List<EvictionThreshold> thresholds,
            Map<EvictionSignal, SignalObservation> observations,
            Instant now) {
        var stillMet = new HashMap<EvictionThreshold, Instant>();
        var lastSeen = new EnumMap<PressureCondition, Instant>(PressureCondition.class);
        lastSeen.putAll(lastObserved);
        for (var threshold : thresholds) {
            var observation = observations.get(threshold.signal());
            boolean lasts = met.containsKey(threshold);
            if (observation != null
                    && (lasts ? threshold.isStillMet(observation) : threshold.isMet(observation))) {
                stillMet.put(threshold, met.getOrDefault(threshold, now));
                lastSeen.put(threshold.signal().condition(), now);
            }
        }
        return new NodePressureState(stillMet, lastSeen);
    }

    /**
     * Returns the conditions that the Node reports.
     *
     * @param transition how long a condition persists after it was last observed, to prevent
     *     flapping
     */
    Set<PressureCondition> conditions(Duration transition, Instant now) {
        var conditions = EnumSet.noneOf(PressureCondition.class);
        lastObserved.forEach((condition, at) -> {
            if (now.isBefore(at.plus(transition)) || at.equals(now)) {
                conditions.add(condition);
            }
        });
        return conditions;
    }

    /**
     * Returns the most urgent threshold whose grace period has passed, or null if no eviction is
     * needed.
     */
    @Nullable EvictionThreshold due(Instant now) {
        return met.entrySet().stream()
                .filter(entry -> !now.isBefore(entry.getValue().plus(entry.getKey().grace())))
                .map(Map.Entry::getKey)
                .min(
                        Comparator.comparing(EvictionThreshold::signal)
                                .thenComparing(EvictionThreshold::grace))
                .orElse(null);
    }
}
