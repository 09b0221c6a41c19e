package dev.kaptan.scheduler.cache;

import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks Pods nominated to a Node by preemption. Their resources are reserved against Pods of equal
 * or lower priority.
 */
final class PodNominator {

    private final Map<String, CachedPod> pods = new LinkedHashMap<>();

    void put(CachedPod pod, String nodeName) {
        pods.put(pod.uid(), pod.boundTo(nodeName));
    }

    void remove(String uid) {
        pods.remove(uid);
    }

    @Nullable CachedPod get(String uid) {
        return pods.get(uid);
    }

    /**
     * Returns a copy of the table in which nominated Pods of equal or higher priority count as
     * running on their Nodes.
     */
    NodeTable withNominatedPods(CachedPod pod, NodeTable table, Map<String, Integer> slots) {
        NodeTable reserved = table;
        for (CachedPod other : pods.values()) {
            @Nullable Integer slot = slots.get(other.nodeName());
            boolean goesFirst =
                    other.priority() >= pod.priority() && !other.uid().equals(pod.uid());
            if (slot != null && goesFirst) {
                reserved = reserved.with(slot, reserved.get(slot).with(other));
            }
        }
        return reserved;
    }
}
