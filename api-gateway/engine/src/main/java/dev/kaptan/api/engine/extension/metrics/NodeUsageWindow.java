package dev.kaptan.api.engine.extension.metrics;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The usage of a node and its Pods between two samples. */
record NodeUsageWindow(NodeSample before, NodeSample now) {

    Instant at() {
        return now.at();
    }

    Duration window() {
        return Duration.between(before.at(), now.at());
    }

    /**
     * Returns the node's usage. Falls back to the sum of its Pods' usage if the node's CPU counter
     * has decreased, which can happen when a container exits.
     */
    ResourceUsage node() {
        var usage = now.node().since(before.node());
        return usage == null ? sumOfPods() : usage;
    }

    private ResourceUsage sumOfPods() {
        var sum = ResourceUsage.ZERO;
        for (var uid : now.pods().keySet()) {
            var pod = pod(uid);
            if (pod != null) {
                for (var usage : pod.values()) {
                    sum = sum.plus(usage);
                }
            }
        }
        return sum;
    }

    /**
     * Returns a Pod's usage by container, or null unless all containers are known, because partial
     * data would mislead an autoscaler.
     */
    @Nullable Map<String, ResourceUsage> pod(String uid) {
        var counters = now.pods().get(uid);
        if (counters == null || counters.isEmpty()) {
            return null;
        }
        var earlier = before.pods().getOrDefault(uid, Map.of());
        var usages = new TreeMap<String, ResourceUsage>();
        for (var entry : counters.entrySet()) {
            var usage = entry.getValue().since(earlier.get(entry.getKey()));
            if (usage == null) {
                return null;
            }
            usages.put(entry.getKey(), usage);
        }
        return usages;
    }
}
