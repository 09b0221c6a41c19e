package dev.kaptan.scheduler.reader;

import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeTerm;

import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.TopologySelectorTerm;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Where volumes and devices can be used and made. */
public final class NodeSelectors {

    private NodeSelectors() {}

    /** The terms of which a Node must match one; null where the volume is everywhere. */
    public static @Nullable List<NodeTerm> terms(@Nullable VolumeNodeAffinity affinity) {
        return affinity == null ? null : terms(affinity.getRequired());
    }

    /** The terms of which a Node must match one; null for every Node. */
    public static @Nullable List<NodeTerm> terms(@Nullable NodeSelector selector) {
        return selector == null
                ? null
                : selector.getNodeSelectorTerms().stream().map(NodeAffinityReader::term).toList();
    }

    /** The terms of which a Node must match one; null for every Node. */
    public static @Nullable List<NodeTerm> required(@Nullable NodeAffinity affinity) {
        return NodeAffinityReader.required(affinity);
    }

    public static List<NodeTerm.Preferred> preferred(@Nullable NodeAffinity affinity) {
        return NodeAffinityReader.preferred(affinity);
    }

    /** Whether a volume with that affinity can be used on the Node. */
    public static boolean matches(@Nullable VolumeNodeAffinity affinity, NodeDescription node) {
        var terms = terms(affinity);
        return terms == null || terms.stream().anyMatch(term -> term.matches(node));
    }

    /** Whether a class with these allowed topologies has volumes on the Node; none allow all. */
    public static boolean matches(
            @Nullable List<TopologySelectorTerm> allowed, NodeDescription node) {
        return allowed == null
                || allowed.isEmpty()
                || allowed.stream()
                        .anyMatch(term ->
                                term.getMatchLabelExpressions().stream()
                                        .allMatch(each ->
                                                each.getValues()
                                                        .contains(
                                                                node.labels()
                                                                        .getOrDefault(
                                                                                each.getKey(),
                                                                                ""))));
    }
}
