package dev.kaptan.scheduler.model;

import java.util.Map;
import java.util.Set;

/**
 * A Pod affinity or anti-affinity term. Nodes with the same value of the {@code topologyKey} label
 * form one topology domain.
 *
 * @param namespaces the namespaces of the selected Pods
 * @param namespaceSelector selects additional namespaces by label
 */
public record AffinityTerm(
        ParsedLabelSelector pods,
        Set<String> namespaces,
        ParsedLabelSelector namespaceSelector,
        String topologyKey) {

    public AffinityTerm {
        namespaces = Set.copyOf(namespaces);
        if (topologyKey.isEmpty()) {
            throw new IllegalArgumentException("topologyKey must not be empty");
        }
    }

    public boolean matches(CachedPod other, Map<String, Map<String, String>> namespaceLabels) {
        String namespace = other.id().namespace();
        return (namespaces.contains(namespace)
                        || namespaceSelector.matches(
                                namespaceLabels.getOrDefault(namespace, Map.of())))
                && pods.matches(other.labels());
    }

    /** A preferred term. The weight is negative for anti-affinity. */
    public record Weighted(int weight, AffinityTerm term) {}
}
