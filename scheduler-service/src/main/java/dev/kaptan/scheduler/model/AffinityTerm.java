package dev.kaptan.scheduler.model;

import java.util.Map;
import java.util.Set;

/**
 * Selects other Pods and the distance to them: Nodes with the same value of the label {@code
 * topologyKey} are one place.
 *
 * @param namespaces namespaces of the selected Pods
 * @param namespaceSelector selects further namespaces by label
 */
public record AffinityTerm(
        PodSelector pods,
        Set<String> namespaces,
        PodSelector namespaceSelector,
        String topologyKey) {

    public AffinityTerm {
        namespaces = Set.copyOf(namespaces);
        if (topologyKey.isEmpty()) {
            throw new IllegalArgumentException("topologyKey must not be empty");
        }
    }

    public boolean matches(PodInfo other, Map<String, Map<String, String>> namespaceLabels) {
        String namespace = other.name().namespace();
        return (namespaces.contains(namespace)
                        || namespaceSelector.matches(
                                namespaceLabels.getOrDefault(namespace, Map.of())))
                && pods.matches(other.labels());
    }

    /** A term that counts by its weight; below zero where the Pod would rather stay away. */
    public record Weighted(int weight, AffinityTerm term) {}
}
