package dev.kaptan.client.meta;

import dev.kaptan.helpers.selector.SelectorRequirement;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** Matches labels against a {@code LabelSelector}. */
public final class LabelSelectors {
    private LabelSelectors() {}

    /**
     * Returns whether the labels match. A null selector matches nothing, an empty one everything.
     */
    public static boolean matches(
            @Nullable LabelSelector selector, @Nullable Map<String, String> labels) {
        if (selector == null) {
            return false;
        }
        Map<String, String> present = labels == null ? Map.of() : labels;
        return matchesAll(selector.getMatchLabels(), present)
                && selector.getMatchExpressions().stream()
                        .allMatch(requirement -> matches(requirement, present));
    }

    /** Returns whether the labels match a map-style selector, such as that of a Service. */
    public static boolean matchesAll(
            @Nullable Map<String, String> desired, @Nullable Map<String, String> labels) {
        if (desired == null || desired.isEmpty()) {
            return true;
        }
        return labels != null && labels.entrySet().containsAll(desired.entrySet());
    }

    /** Returns whether the selector is empty and therefore selects everything. */
    public static boolean isEmpty(LabelSelector selector) {
        return (selector.getMatchLabels() == null || selector.getMatchLabels().isEmpty())
                && selector.getMatchExpressions().isEmpty();
    }

    private static boolean matches(
            LabelSelectorRequirement requirement, Map<String, String> labels) {
        var operator = SelectorRequirement.Operator.find(requirement.getOperator());
        if (operator == null) {
            throw new IllegalArgumentException(
                    "unknown operator '" + requirement.getOperator() + "' in a selector");
        }
        return operator.matches(labels.get(requirement.getKey()), requirement.getValues());
    }
}
