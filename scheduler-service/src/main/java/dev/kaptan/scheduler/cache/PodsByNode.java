package dev.kaptan.scheduler.cache;

import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Pods indexed by the name of their Node. */
final class PodsByNode {

    private final Map<String, Map<String, CachedPod>> pods = new HashMap<>();

    void add(String nodeName, CachedPod pod) {
        pods.computeIfAbsent(nodeName, unseen -> new LinkedHashMap<>()).put(pod.uid(), pod);
    }

    void remove(String nodeName, String uid) {
        pods.computeIfPresent(
                nodeName,
                (name, there) -> {
                    there.remove(uid);
                    return there.isEmpty() ? null : there;
                });
    }

    Collection<CachedPod> removeAll(String nodeName) {
        @Nullable Map<String, CachedPod> there = pods.remove(nodeName);
        return there == null ? List.of() : List.copyOf(there.values());
    }
}
