package dev.kaptan.scheduler.reader;

import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/** Converts API node affinity to {@link ParsedNodeSelectorTerm}s. */
final class NodeAffinityReader {

    private NodeAffinityReader() {}

    static @Nullable List<ParsedNodeSelectorTerm> required(@Nullable NodeAffinity affinity) {
        var required =
                affinity == null
                        ? null
                        : affinity.getRequiredDuringSchedulingIgnoredDuringExecution();
        return required == null
                ? null
                : required.getNodeSelectorTerms().stream().map(NodeAffinityReader::term).toList();
    }

    static List<ParsedNodeSelectorTerm.Preferred> preferred(@Nullable NodeAffinity affinity) {
        if (affinity == null) {
            return List.of();
        }
        return affinity.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                .map(one ->
                        new ParsedNodeSelectorTerm.Preferred(
                                one.getWeight(), term(one.getPreference())))
                .toList();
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
