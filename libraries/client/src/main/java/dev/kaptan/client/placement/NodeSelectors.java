package dev.kaptan.client.placement;

import dev.kaptan.client.meta.LabelSelectors;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * Checks whether a Node's labels and name satisfy a Pod's node selector and required node affinity.
 */
public final class NodeSelectors {
    private NodeSelectors() {}

    /** Checks {@code nodeSelector} and the required node affinity. */
    public static boolean match(PodSpec pod, Node node) {
        var given = node.getMetadata().getLabels();
        Map<String, String> labels = given == null ? Map.of() : given;
        if (!LabelSelectors.matchesAll(pod.getNodeSelector(), labels)) {
            return false;
        }
        var affinity = pod.getAffinity() == null ? null : pod.getAffinity().getNodeAffinity();
        var required =
                affinity == null
                        ? null
                        : affinity.getRequiredDuringSchedulingIgnoredDuringExecution();
        return required == null
                || required.getNodeSelectorTerms().stream()
                        .anyMatch(term -> matches(term, labels, node.getMetadata().getName()));
    }

    /** An empty term selects nothing. */
    private static boolean matches(NodeSelectorTerm term, Map<String, String> labels, String name) {
        if (term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty()) {
            return false;
        }
        return term.getMatchExpressions().stream()
                        .allMatch(each -> matches(each, labels.get(each.getKey())))
                && term.getMatchFields().stream()
                        .allMatch(each ->
                                each.getKey().equals("metadata.name") && matches(each, name));
    }

    private static boolean matches(NodeSelectorRequirement requirement, @Nullable String value) {
        var values = requirement.getValues();
        return switch (requirement.getOperator()) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" -> value != null && compare(value, values.getFirst()) > 0;
            case "Lt" -> value != null && compare(value, values.getFirst()) < 0;
            default -> false;
        };
    }

    /** Returns 0, which satisfies neither Gt nor Lt, if either value is not a number. */
    private static int compare(String value, String bound) {
        try {
            return Long.compare(Long.parseLong(value), Long.parseLong(bound));
        } catch (NumberFormatException notComparable) {
            return 0;
        }
    }
}
