package dev.kaptan.scheduler.cache;

import java.util.HashMap;
import java.util.Map;

/** Counts each owner's Pods per zone, so that scheduling cycles do not have to. */
final class OwnerZoneCounts {

    private final Map<String, Map<String, Integer>> counts = new HashMap<>();

    void add(String owner, String zone, int change) {
        var zones = counts.computeIfAbsent(owner, unseen -> new HashMap<>());
        if (zones.merge(zone, change, Integer::sum) == 0) {
            zones.remove(zone);
        }
        if (zones.isEmpty()) {
            counts.remove(owner);
        }
    }

    Map<String, Integer> of(String owner) {
        return Map.copyOf(counts.getOrDefault(owner, Map.of()));
    }
}
