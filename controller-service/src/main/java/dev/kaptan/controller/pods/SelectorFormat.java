package dev.kaptan.controller.pods;

import io.fabric8.kubernetes.api.model.LabelSelector;

import org.jspecify.annotations.Nullable;

import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats label selectors for messages and for metrics API queries. */
public final class SelectorFormat {

    private SelectorFormat() {}

    /** Formats the selector as Go prints it in upstream's messages. */
    public static String toGoString(@Nullable LabelSelector selector) {
        if (selector == null) {
            return "nil";
        }
        var labels = new StringBuilder();
        if (selector.getMatchLabels() != null) {
            new TreeMap<>(selector.getMatchLabels())
                    .forEach((key, value) ->
                            labels.append(key).append(": ").append(value).append(','));
        }
        var expressions =
                selector.getMatchExpressions().stream()
                        .map(each ->
                                "LabelSelectorRequirement{Key:%s,Operator:%s,Values:[%s],},"
                                        .formatted(
                                                each.getKey(),
                                                each.getOperator(),
                                                String.join(" ", each.getValues())))
                        .collect(Collectors.joining());
        return "&LabelSelector{MatchLabels:map[string]string{%s},MatchExpressions:[]LabelSelectorRequirement{%s},}"
                .formatted(labels, expressions);
    }

    /** Formats the selector as a {@code labelSelector} parameter. */
    public static String toQueryParameter(@Nullable LabelSelector selector) {
        if (selector == null) {
            return "";
        }
        var parts = new java.util.ArrayList<String>();
        if (selector.getMatchLabels() != null) {
            new TreeMap<>(selector.getMatchLabels())
                    .forEach((key, value) -> parts.add(key + "=" + value));
        }
        for (var each : selector.getMatchExpressions()) {
            var values = "(" + String.join(",", each.getValues()) + ")";
            parts.add(
                    switch (each.getOperator()) {
                        case "Exists" -> each.getKey();
                        case "DoesNotExist" -> "!" + each.getKey();
                        case "NotIn" -> each.getKey() + " notin " + values;
                        default -> each.getKey() + " in " + values;
                    });
        }
        return String.join(",", parts);
    }
}
