package dev.kaptan.controller.podgc;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
     * @param abandoned terminating Pods that have no Node, or one that is out of service
     * @param finished the oldest terminated Pods beyond the threshold
     * @param nodesInQuarantine whether a Node went missing too recently, so another sync is needed
     */
    record PodsToDelete(
            List<Pod> orphaned,
            List<Pod> abandoned,
            List<Pod> finished,
            boolean nodesInQuarantine) {}

    PodsToDelete find(List<Pod> pods, List<Node> known, Instant now) {
        var nodes = names(known.stream());
        var outOfService = names(known.stream().filter(PodGcPlanner::isOutOfService));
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
                        .filter(OwnerReferences::isTerminating)
                        .filter(pod -> node(pod).isEmpty() || outOfService.contains(node(pod)))
                        .toList(),
                surplus(pods),
                missing.stream().anyMatch(node -> !isQuarantineOver(node, now)));
    }

    private static Set<String> names(Stream<Node> nodes) {
        return nodes.map(node -> node.getMetadata().getName()).collect(Collectors.toSet());
    }

    /** Returns whether an administrator has declared that the Node is shut down (KEP-2268). */
    static boolean isOutOfService(Node node) {
        boolean ready =
                node.getStatus() != null
                        && node.getStatus().getConditions().stream()
                                .anyMatch(each ->
                                        "Ready".equals(each.getType())
                                                && "True".equals(each.getStatus()));
        return !ready
                && node.getSpec() != null
                && node.getSpec().getTaints().stream()
                        .anyMatch(taint ->
                                "node.kubernetes.io/out-of-service".equals(taint.getKey()));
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
