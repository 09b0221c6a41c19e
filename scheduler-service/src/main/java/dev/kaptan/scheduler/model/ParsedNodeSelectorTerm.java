package dev.kaptan.scheduler.model;

import dev.kaptan.helpers.selector.SelectorRequirement;

import java.util.List;
import java.util.Map;

/**
 * A {@code NodeSelectorTerm}: all requirements must match. A term without requirements matches no
 * Node (upstream: "a null or empty node selector term matches no objects").
 */
public record ParsedNodeSelectorTerm(
        List<SelectorRequirement> expressions, List<SelectorRequirement> fields) {

    public ParsedNodeSelectorTerm {
        expressions = List.copyOf(expressions);
        fields = List.copyOf(fields);
    }

    public boolean matches(NodeDescription node) {
        if (expressions.isEmpty() && fields.isEmpty()) {
            return false;
        }
        return allMatch(expressions, node.labels()) && matchesFields(node);
    }

    /**
     * Returns whether the field requirements match. The only supported field is the Node's name.
     */
    public boolean matchesFields(NodeDescription node) {
        return allMatch(fields, Map.of("metadata.name", node.name()));
    }

    private static boolean allMatch(
            List<SelectorRequirement> requirements, Map<String, String> labels) {
        for (SelectorRequirement requirement : requirements) {
            if (!requirement.matches(labels)) {
                return false;
            }
        }
        return true;
    }

    /** A term that adds {@code weight} (1 to 100) to the score of a matching Node. */
    public record Preferred(int weight, ParsedNodeSelectorTerm term) {}
}
