package dev.kaptan.controller.pods;

import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Orders Pods for deletion like upstream's {@code ActivePodsWithRanks}; the first Pod is deleted
 * first.
 */
public final class PodDeletionOrder {
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
    private static final List<String> PHASES = List.of("Pending", "Unknown", "Running");

    private PodDeletionOrder() {}

    /**
     * Returns a comparator that sorts the best Pod to delete first. It prefers, in order, Pods that
     * are unassigned, not running, not ready, of lower deletion cost, on a node with more related
     * Pods, ready for less time, restarted more often, and newer.
     *
     * @param related the Pods that are counted per node
     */
    public static Comparator<Pod> comparator(List<Pod> related, Instant now) {
        var perNode = podsPerNode(related);
        return Comparator.<Pod>comparingInt(pod -> node(pod).isEmpty() ? 0 : 1)
                .thenComparingInt(pod -> PHASES.indexOf(PodStatusQueries.phase(pod)))
                .thenComparingInt(pod -> PodStatusQueries.isReady(pod) ? 1 : 0)
                .thenComparingInt(PodDeletionOrder::cost)
                .thenComparing(
                        pod -> perNode.getOrDefault(node(pod), 0L), Comparator.reverseOrder())
                .thenComparingLong(pod -> log2Rank(readyFor(pod, now)))
                .thenComparing(PodDeletionOrder::restarts, Comparator.reverseOrder())
                .thenComparingLong(pod -> log2Rank(age(pod, now)))
                .thenComparing(pod -> String.valueOf(pod.getMetadata().getUid()));
    }

    private static Map<String, Long> podsPerNode(List<Pod> related) {
        return related.stream()
                .filter(PodStatusQueries::isActive)
                .filter(pod -> !node(pod).isEmpty())
                .collect(Collectors.groupingBy(PodDeletionOrder::node, Collectors.counting()));
    }

    private static String node(Pod pod) {
        var node = pod.getSpec().getNodeName();
        return node == null ? "" : node;
    }

    private static int cost(Pod pod) {
        var annotations = pod.getMetadata().getAnnotations();
        var cost = annotations == null ? null : annotations.get(DELETION_COST);
        try {
            return cost == null ? 0 : Integer.parseInt(cost);
        } catch (NumberFormatException malformed) {
            return 0;
        }
    }

    private static Duration readyFor(Pod pod, Instant now) {
        var since = PodStatusQueries.readySince(pod);
        return since == null ? Duration.ZERO : Duration.between(since, now);
    }

    private static Duration age(Pod pod, Instant now) {
        var created = ApiTimestamps.parse(pod.getMetadata().getCreationTimestamp());
        return created == null ? Duration.ZERO : Duration.between(created, now);
    }

    /**
     * Ranks a duration on a logarithmic scale (KEP-2185), so that Pods of similar age tie and are
     * deleted in random order.
     */
    private static long log2Rank(Duration time) {
        // convert() saturates instead of overflowing on durations beyond 292 years.
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(time));
        return Long.SIZE - Long.numberOfLeadingZeros(nanos);
    }

    private static int restarts(Pod pod) {
        if (pod.getStatus() == null) {
            return 0;
        }
        return pod.getStatus().getContainerStatuses().stream()
                .map(ContainerStatus::getRestartCount)
                .mapToInt(count -> count == null ? 0 : count)
                .max()
                .orElse(0);
    }
}
