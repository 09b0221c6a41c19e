package dev.kaptan.agent.eviction;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A Pod that could go to make room.
 *
 * @param request what it asked for of the scarce resource, in bytes
 * @param usage bytes that its containers use, by their names
 * @param volumes bytes in its volumes
 */
record EvictionCandidate(Pod pod, long request, Map<String, Long> usage, long volumes) {

    EvictionCandidate {
        usage = Map.copyOf(usage);
    }

    /**
     * Who goes first, as upstream ranks them: Pods that use more than they asked for, then those of
     * lower priority, then those that exceed their request most. Critical ones never go.
     */
    static List<EvictionCandidate> ranked(Collection<EvictionCandidate> all) {
        return all.stream()
                .filter(candidate -> !PodAccessors.critical(candidate.pod()))
                .sorted(
                        Comparator.comparing(EvictionCandidate::withinRequest)
                                .thenComparing(EvictionCandidate::priority)
                                .thenComparing(Comparator.comparing(EvictionCandidate::excess).reversed()))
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
