package dev.kaptan.scheduler.cache;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the Nodes that have each image. Snapshots share one immutable copy of the counts until
 * they change.
 */
final class NodeCountsByImage {

    private final Map<String, Integer> counts = new HashMap<>();
    private @Nullable Map<String, Integer> copy = Map.of();

    void replace(Map<String, Long> before, Map<String, Long> after) {
        if (before.keySet().equals(after.keySet())) {
            return;
        }
        count(before.keySet(), -1);
        count(after.keySet(), 1);
        copy = null;
    }

    private void count(Set<String> names, int change) {
        for (String name : names) {
            if (counts.merge(name, change, Integer::sum) == 0) {
                counts.remove(name);
            }
        }
    }

    Map<String, Integer> nodesByImage() {
        if (copy == null) {
            copy = Map.copyOf(counts);
        }
        return copy;
    }
}
