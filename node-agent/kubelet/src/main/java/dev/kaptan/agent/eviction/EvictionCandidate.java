package dev.kaptan.agent.eviction;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A Pod that could be evicted, with its usage of the starved resource in bytes, inodes or PIDs.
 *
 * @param request the Pod's request for the resource
 * @param usage the usage of each container, by name
 * @param volumes the usage of the Pod's volumes
 */
record EvictionCandidate(Pod pod, long request, Map<String, Long> usage, long volumes) {

    EvictionCandidate {
        usage = Map.copyOf(usage);
    }

    /**
     * Ranks Pods for eviction as upstream does: Pods whose usage exceeds their requests come first,
     * then lower priority, then larger usage above requests. Critical Pods are excluded.
     */
    static List<EvictionCandidate> ranked(Collection<EvictionCandidate> all) {
        return all.stream()
                .filter(candidate -> !PodAccessors.isCritical(candidate.pod()))
                .sorted(
                        Comparator.comparing(EvictionCandidate::withinRequest)
                                .thenComparing(EvictionCandidate::priority)
                                .thenComparing(
                                        Comparator.comparing(EvictionCandidate::excess).reversed()))
                .toList();
    }

    long total() {
        return volumes + usage.values().stream().mapToLong(Long::longValue).sum();
    }

    long excess() {
        return total() - request;
    }

    private boolean withinRequest() {
        return excess() <= 0;
    }

    private int priority() {
        return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0);
    }
}
