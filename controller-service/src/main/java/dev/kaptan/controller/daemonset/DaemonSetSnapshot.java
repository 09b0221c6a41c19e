package dev.kaptan.controller.daemonset;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.IntOrPercent;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of a DaemonSet, its Pods and the cluster's Nodes.
 *
 * @param nodes the eligibility of each Node, by name
 * @param pods its Pods by target Node, oldest first
 * @param hash the revision hash of the current template
 */
record DaemonSetSnapshot(
        DaemonSet set,
        Map<String, NodeEligibility> nodes,
        Map<String, List<Pod>> pods,
        String hash,
        Instant now) {
    private static final Comparator<Pod> OLDEST_FIRST =
            Comparator.comparingInt((Pod pod) -> pod.getSpec().getNodeName() == null ? 1 : 0)
                    .thenComparing(pod -> pod.getMetadata().getCreationTimestamp())
                    .thenComparing(pod -> pod.getMetadata().getName());

    static DaemonSetSnapshot of(
            DaemonSet set, List<Node> nodes, List<Pod> pods, String hash, Instant now) {
        var eligible = new LinkedHashMap<String, NodeEligibility>();
        nodes.forEach(
                node -> eligible.put(node.getMetadata().getName(), NodeEligibility.of(set, node)));
        var byNode = new LinkedHashMap<String, List<Pod>>();
        for (var pod : pods.stream().sorted(OLDEST_FIRST).toList()) {
            var node = DaemonPodFactory.nodeOf(pod);
            byNode.computeIfAbsent(node == null ? "" : node, absent -> new ArrayList<>()).add(pod);
        }
        return new DaemonSetSnapshot(set, eligible, byNode, hash, now);
    }

    List<Pod> podsOn(String node) {
        return pods.getOrDefault(node, List.of());
    }

    /** Returns the Pods that are neither terminated nor terminating. */
    List<Pod> running(String node) {
        return podsOn(node).stream().filter(PodStatusQueries::isActive).toList();
    }

    List<Pod> notTerminating(String node) {
        return podsOn(node).stream().filter(pod -> !OwnerReferences.isTerminating(pod)).toList();
    }

    boolean isUpdated(Pod pod) {
        var labels = pod.getMetadata().getLabels();
        return labels != null && hash.equals(labels.get(DaemonPodFactory.HASH));
    }

    int minReadySeconds() {
        Integer seconds = set.getSpec().getMinReadySeconds();
        return seconds == null ? 0 : seconds;
    }

    boolean isAvailable(Pod pod) {
        return PodStatusQueries.isAvailable(pod, minReadySeconds(), now);
    }

    int desired() {
        return (int) nodes.values().stream().filter(NodeEligibility.SHOULD_RUN::equals).count();
    }

    boolean onDelete() {
        var strategy = set.getSpec().getUpdateStrategy();
        return strategy != null && "OnDelete".equals(strategy.getType());
    }

    private @Nullable RollingUpdateDaemonSet rolling() {
        var strategy = set.getSpec().getUpdateStrategy();
        return strategy == null || onDelete() ? null : strategy.getRollingUpdate();
    }

    /** Returns how many Nodes may have a second Pod during a rollout. */
    int maxSurge() {
        var rolling = rolling();
        return rolling == null ? 0 : count(rolling.getMaxSurge(), 0);
    }

    /** Returns how many Nodes may have no available Pod during a rollout. */
    int maxUnavailable() {
        var rolling = rolling();
        int most = rolling == null ? 1 : count(rolling.getMaxUnavailable(), 1);
        return most == 0 && maxSurge() == 0 ? 1 : most;
    }

    private int count(@Nullable IntOrString value, int otherwise) {
        return value == null ? otherwise : IntOrPercent.of(value, desired(), true);
    }
}
