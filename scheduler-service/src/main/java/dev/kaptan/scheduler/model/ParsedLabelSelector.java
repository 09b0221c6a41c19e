package dev.kaptan.scheduler.model;

import dev.kaptan.helpers.selector.SelectorRequirement;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A label selector. All requirements must match, and an empty selector matches everything. */
public record ParsedLabelSelector(List<SelectorRequirement> requirements) {

    /** A selector that matches nothing: it requires a value from an empty set. */
    public static final ParsedLabelSelector NOTHING =
            new ParsedLabelSelector(
                    List.of(
                            new SelectorRequirement(
                                    "", SelectorRequirement.Operator.IN, Set.of())));

    public ParsedLabelSelector {
        requirements = List.copyOf(requirements);
    }

    public boolean matches(Map<String, String> labels) {
        for (SelectorRequirement requirement : requirements) {
            if (!requirement.matches(labels)) {
                return false;
            }
        }
        return true;
    }
}
