package dev.kaptan.scheduler.model;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One requirement of a label or field selector. */
public record SelectorRequirement(String key, Operator operator, Set<String> values) {

    /** The operators of {@code NodeSelectorRequirement}; label selectors use the first four. */
    public enum Operator {
        IN,
        NOT_IN,
        EXISTS,
        DOES_NOT_EXIST,
        GT,
        LT
    }

    public SelectorRequirement {
        Objects.requireNonNull(key, "key");
        values = Set.copyOf(values);
    }

    public boolean matches(Map<String, String> labels) {
        @Nullable String actual = labels.get(key);
        return switch (operator) {
            case IN -> actual != null && values.contains(actual);
            case NOT_IN -> actual == null || !values.contains(actual);
            case EXISTS -> actual != null;
            case DOES_NOT_EXIST -> actual == null;
            case GT -> actual != null && compare(actual) > 0;
            case LT -> actual != null && compare(actual) < 0;
        };
    }

    /**
     * Compares as integers. Returns 0, which satisfies neither Gt nor Lt, if either value is not an
     * integer, as upstream does.
     */
    private int compare(String actual) {
        if (values.size() != 1) {
            return 0;
        }
        try {
            long bound = Long.parseLong(values.iterator().next());
            return Long.compare(Long.parseLong(actual), bound);
        } catch (NumberFormatException notAnInteger) {
            return 0;
        }
    }
}
