package dev.kaptan.controller.podgc;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the Pods to garbage collect. Its only state is how long each Node has been missing. */
final class PodGcPlanner {
    /**
     * How long a Node must be missing before its Pods are deleted, to allow for informer cache lag.
     * The value is upstream's.
     */
    static final Duration QUARANTINE = Duration.ofSeconds(40);

    private final int terminatedThreshold;
    private final Map<String, Instant> missingSince = new HashMap<>();

    /** Creates a planner that keeps at most {@code terminatedThreshold} terminated Pods. */
    PodGcPlanner(int terminatedThreshold) {
        this.terminatedThreshold = terminatedThreshold;
    }

    /**
     * The Pods to delete.
     *
     * @param orphaned Pods whose Node has been missing for {@link #QUARANTINE}
     * @param unscheduled terminating Pods that are not bound to a Node
     * @param finished the oldest terminated Pods beyond the threshold
     * @param nodesInQuarantine whether a Node went missing too recently, so another sync is needed
     */
    record PodsToDelete(
            List<Pod> orphaned,
            List<Pod> unscheduled,
            List<Pod> finished,
            boolean nodesInQuarantine) {}

    PodsToDelete find(List<Pod> pods, Set<String> nodes, Instant now) {
        var missing =
                pods.stream()
                        .map(PodGcPlanner::node)
                        .filter(node -> !node.isEmpty() && !nodes.contains(node))
                        .distinct()
                        .toList();
        missingSince.keySet().retainAll(missing);
        missing.forEach(node -> missingSince.putIfAbsent(node, now));
        return new PodsToDelete(
                pods.stream().filter(pod -> isQuarantineOver(node(pod), now)).toList(),
                pods.stream()
                        .filter(pod -> OwnerReferences.isTerminating(pod) && node(pod).isEmpty())
                        .toList(),
                surplus(pods),
                missing.stream().anyMatch(node -> !isQuarantineOver(node, now)));
    }

    private boolean isQuarantineOver(String node, Instant now) {
        var since = missingSince.get(node);
        return since != null && !since.plus(QUARANTINE).isAfter(now);
    }

    private List<Pod> surplus(List<Pod> pods) {
        var finished = pods.stream().filter(PodStatusQueries::isFinished).toList();
        return finished.stream()
                .sorted(
                        Comparator.comparing(
                                pod -> String.valueOf(pod.getMetadata().getCreationTimestamp())))
                .limit(Math.max(0, finished.size() - terminatedThreshold))
                .toList();
    }

    static String node(Pod pod) {
        var node = pod.getSpec().getNodeName();
        return node == null ? "" : node;
    }
}
