package dev.kaptan.client.placement;

import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.helpers.selector.SelectorRequirement;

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

    /**
     * Returns whether the Node satisfies the Pod's {@code nodeSelector} and required node affinity.
     */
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

    /** Returns whether the Node matches the term. An empty term matches nothing. */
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
        var operator = SelectorRequirement.Operator.find(requirement.getOperator());
        return operator != null && operator.matches(value, requirement.getValues());
    }
}
