package dev.kaptan.scheduler.reader;

import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.TopologySelectorTerm;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Reads and evaluates the node selectors and allowed topologies of volumes and devices. */
public final class NodeSelectors {

    private NodeSelectors() {}

    /** Returns the ORed node selector terms, or null if all Nodes can access the volume. */
    public static @Nullable List<ParsedNodeSelectorTerm> terms(
            @Nullable VolumeNodeAffinity affinity) {
        return affinity == null ? null : terms(affinity.getRequired());
    }

    /** Returns the ORed node selector terms, or null if all Nodes match. */
    public static @Nullable List<ParsedNodeSelectorTerm> terms(@Nullable NodeSelector selector) {
        return selector == null
                ? null
                : selector.getNodeSelectorTerms().stream().map(NodeAffinityReader::term).toList();
    }

    /** Returns the ORed terms of the required node affinity, or null if all Nodes match. */
    public static @Nullable List<ParsedNodeSelectorTerm> required(@Nullable NodeAffinity affinity) {
        return NodeAffinityReader.required(affinity);
    }

    public static List<ParsedNodeSelectorTerm.Preferred> preferred(
            @Nullable NodeAffinity affinity) {
        return NodeAffinityReader.preferred(affinity);
    }

    /** Returns whether the Node satisfies a volume's node affinity. */
    public static boolean matches(@Nullable VolumeNodeAffinity affinity, NodeDescription node) {
        var terms = terms(affinity);
        return terms == null || terms.stream().anyMatch(term -> term.matches(node));
    }

    /**
     * Returns whether the Node is in a StorageClass's allowed topologies. An empty list allows all
     * Nodes.
     */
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
