package dev.kaptan.scheduler.reader;

import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.TopologySelectorTerm;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/** Parses the node affinity of Pods, volumes and devices once, for the many Nodes of a cycle. */
public final class NodeAffinityReader {

    private NodeAffinityReader() {}

    /** Returns the ORed terms of the required node affinity, or null if all Nodes match. */
    public static @Nullable List<ParsedNodeSelectorTerm> required(@Nullable NodeAffinity affinity) {
        return affinity == null
                ? null
                : terms(affinity.getRequiredDuringSchedulingIgnoredDuringExecution());
    }

    public static List<ParsedNodeSelectorTerm.Preferred> preferred(
            @Nullable NodeAffinity affinity) {
        if (affinity == null) {
            return List.of();
        }
        return affinity.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                .map(one ->
                        new ParsedNodeSelectorTerm.Preferred(
                                one.getWeight(), term(one.getPreference())))
                .toList();
    }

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

    static ParsedNodeSelectorTerm term(NodeSelectorTerm term) {
        return new ParsedNodeSelectorTerm(
                requirements(term.getMatchExpressions()), requirements(term.getMatchFields()));
    }

    private static List<SelectorRequirement> requirements(List<NodeSelectorRequirement> stated) {
        return stated.stream().map(NodeAffinityReader::requirement).toList();
    }

    private static SelectorRequirement requirement(NodeSelectorRequirement stated) {
        return new SelectorRequirement(
                stated.getKey(), operator(stated.getOperator()), Set.copyOf(stated.getValues()));
    }

    static SelectorRequirement.Operator operator(String name) {
        var operator = SelectorRequirement.Operator.find(name);
        if (operator == null) {
            throw new IllegalArgumentException(
                    "node affinity operator must be In, NotIn, Exists, DoesNotExist, Gt or"
                            + " Lt, is "
                            + name);
        }
        return operator;
    }
}
