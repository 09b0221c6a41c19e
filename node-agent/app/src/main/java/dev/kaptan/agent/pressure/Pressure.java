package dev.kaptan.agent.pressure;

import dev.kaptan.agent.pressure.Signal.Condition;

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
record Pressure(Map<Threshold, Instant> met, Map<Condition, Instant> seen) {

    static final Pressure NONE = new Pressure(Map.of(), Map.of());

    Pressure {
        met = Map.copyOf(met);
        seen = Map.copyOf(seen);
    }

    Pressure next(List<Threshold> thresholds, Map<Signal, Room> rooms, Instant now) {
        var stillMet = new HashMap<Threshold, Instant>();
        var lastSeen = new EnumMap<Condition, Instant>(Condition.class);
        lastSeen.putAll(seen);
        for (var threshold : thresholds) {
            var room = rooms.get(threshold.signal());
            boolean lasts = met.containsKey(threshold);
            if (room != null && (lasts ? threshold.lasts(room) : threshold.isMet(room))) {
                stillMet.put(threshold, met.getOrDefault(threshold, now));
                lastSeen.put(threshold.signal().condition(), now);
            }
        }
        return new Pressure(stillMet, lastSeen);
    }

    /**
     * Conditions that the Node shows.
     *
     * @param transition for how long each stays after it was last seen, so that it does not flap
     */
    Set<Condition> conditions(Duration transition, Instant now) {
        var conditions = EnumSet.noneOf(Condition.class);
        seen.forEach((condition, at) -> {
            if (now.isBefore(at.plus(transition)) || at.equals(now)) {
                conditions.add(condition);
            }
        });
        return conditions;
    }

    /** The most urgent threshold whose grace period has passed; null if no Pod must go. */
    @Nullable Threshold due(Instant now) {
        return met.entrySet().stream()
                .filter(entry -> !now.isBefore(entry.getValue().plus(entry.getKey().grace())))
                .map(Map.Entry::getKey)
                .min(Comparator.comparing(Threshold::signal).thenComparing(Threshold::grace))
                .orElse(null);
    }
}
