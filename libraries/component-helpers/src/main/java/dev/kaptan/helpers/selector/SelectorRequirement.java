package dev.kaptan.helpers.selector;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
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
        LT;

        /** Returns the operator with this API name, or null if there is none. */
        public static @Nullable Operator find(String name) {
            return switch (name) {
                case "In" -> IN;
                case "NotIn" -> NOT_IN;
                case "Exists" -> EXISTS;
                case "DoesNotExist" -> DOES_NOT_EXIST;
                case "Gt" -> GT;
                case "Lt" -> LT;
                default -> null;
            };
        }

        /** Returns whether a label value meets the requirement. Pass null for an absent label. */
        public boolean matches(@Nullable String actual, Collection<String> values) {
            return switch (this) {
                case IN -> actual != null && values.contains(actual);
                case NOT_IN -> actual == null || !values.contains(actual);
                case EXISTS -> actual != null;
                case DOES_NOT_EXIST -> actual == null;
                case GT -> actual != null && compare(actual, values) > 0;
                case LT -> actual != null && compare(actual, values) < 0;
            };
        }

        /**
         * Compares a label value with the requirement's value as integers. If either is not an
         * integer, returns 0, so that neither Gt nor Lt matches.
         */
        private static int compare(String actual, Collection<String> values) {
            if (values.size() != 1) {
                return 0;
            }
            try {
                return Long.compare(
                        Long.parseLong(actual), Long.parseLong(values.iterator().next()));
            } catch (NumberFormatException notAnInteger) {
                return 0;
            }
        }
    }

    public SelectorRequirement {
        Objects.requireNonNull(key, "key");
        values = Set.copyOf(values);
    }

    public boolean matches(Map<String, String> labels) {
        return operator.matches(labels.get(key), values);
    }
}
