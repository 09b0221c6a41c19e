package dev.kaptan.api.model.selector;

import dev.kaptan.helpers.selector.SelectorRequirement;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A label selector: a set of requirements that must all be met, sorted by key. */
public record LabelSelector(List<Requirement> requirements) {

    public static final LabelSelector EVERYTHING = new LabelSelector(List.of());

    public LabelSelector {
        requirements =
                requirements.stream().sorted(Comparator.comparing(Requirement::key)).toList();
    }

    /** The operator of a label requirement. */
    public enum Operator {
        EQUALS(SelectorRequirement.Operator.IN),
        NOT_EQUALS(SelectorRequirement.Operator.NOT_IN),
        IN(SelectorRequirement.Operator.IN),
        NOT_IN(SelectorRequirement.Operator.NOT_IN),
        EXISTS(SelectorRequirement.Operator.EXISTS),
        DOES_NOT_EXIST(SelectorRequirement.Operator.DOES_NOT_EXIST),
        GREATER_THAN(SelectorRequirement.Operator.GT),
        LESS_THAN(SelectorRequirement.Operator.LT);

        private final SelectorRequirement.Operator semantics;

        Operator(SelectorRequirement.Operator semantics) {
            this.semantics = semantics;
        }
    }

    public record Requirement(String key, Operator operator, List<String> values) {
        public Requirement {
            values = List.copyOf(values);
        }

        /** Returns whether the labels satisfy the requirement. Absent labels count as empty. */
        boolean matches(JsonNode labels) {
            JsonNode label = labels.path(key);
            return operator.semantics.matches(label.isString() ? label.asString() : null, values);
        }

        /** Formats the requirement in the syntax that {@link LabelSelector#parse} accepts. */
        @Override
        public String toString() {
            String list = String.join(",", values.stream().sorted().toList());
            return switch (operator) {
                case EQUALS -> key + "=" + list;
                case NOT_EQUALS -> key + "!=" + list;
                case IN -> key + " in (" + list + ")";
                case NOT_IN -> key + " notin (" + list + ")";
                case EXISTS -> key;
                case DOES_NOT_EXIST -> "!" + key;
                case GREATER_THAN -> key + ">" + list;
                case LESS_THAN -> key + "<" + list;
            };
        }
    }

    /**
     * Parses the {@code labelSelector} parameter, for example {@code app=web,tier in
     * (a,b),!legacy}.
     *
     * @throws IllegalArgumentException with upstream's message if the selector is invalid
     */
    public static LabelSelector parse(String text) {
        return new LabelSelector(new LabelSelectorParser(text).parse());
    }

    /**
     * Converts a {@code LabelSelector} API object. An empty one selects everything.
     *
     * @throws IllegalArgumentException if an operator is invalid
     */
    public static LabelSelector of(JsonNode selector) {
        var requirements = new ArrayList<>(equalityRequirements(selector.path("matchLabels")));
        for (JsonNode expression : selector.path("matchExpressions")) {
            requirements.add(
                    new Requirement(
                            expression.path("key").asString(""),
                            operator(expression.path("operator").asString("")),
                            expression
                                    .path("values")
                                    .valueStream()
                                    .map(JsonNode::asString)
                                    .toList()));
        }
        return new LabelSelector(requirements);
    }

    private static List<Requirement> equalityRequirements(JsonNode labels) {
        var requirements = new ArrayList<Requirement>();
        labels.properties()
                .forEach(label ->
                        requirements.add(
                                new Requirement(
                                        label.getKey(),
                                        Operator.EQUALS,
                                        List.of(label.getValue().asString("")))));
        return requirements;
    }

    private static Operator operator(String name) {
        return switch (name) {
            case "In" -> Operator.IN;
            case "NotIn" -> Operator.NOT_IN;
            case "Exists" -> Operator.EXISTS;
            case "DoesNotExist" -> Operator.DOES_NOT_EXIST;
            default ->
                    throw new IllegalArgumentException(
                            "\"" + name + "\" is not a valid label selector operator");
        };
    }

    /** Returns a selector that requires every label in the map. */
    public static LabelSelector ofLabels(Map<String, String> labels) {
        var requirements = new ArrayList<Requirement>();
        new TreeMap<>(labels)
                .forEach((key, value) ->
                        requirements.add(new Requirement(key, Operator.EQUALS, List.of(value))));
        return new LabelSelector(requirements);
    }

    /** Like {@link #ofLabels(Map)}, for a JSON object of strings. */
    public static LabelSelector ofLabels(JsonNode labels) {
        return new LabelSelector(equalityRequirements(labels));
    }

    public boolean matchesEverything() {
        return requirements.isEmpty();
    }

    /** Returns whether the labels satisfy all requirements. Absent labels count as empty. */
    public boolean matches(JsonNode labels) {
        for (Requirement requirement : requirements) {
            if (!requirement.matches(labels)) {
                return false;
            }
        }
        return true;
    }

    public boolean matches(@Nullable Map<String, String> labels) {
        return requirements.stream()
                .allMatch(each ->
                        each.operator.semantics.matches(
                                labels == null ? null : labels.get(each.key), each.values));
    }

    /** Returns the string form, as used in the {@code status.selector} of a Scale. */
    @Override
    public String toString() {
        return String.join(",", requirements.stream().map(Requirement::toString).toList());
    }
}
