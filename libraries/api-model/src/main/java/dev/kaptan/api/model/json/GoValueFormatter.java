package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;

import java.util.stream.Collectors;

/**
 * Formats trees like the {@code %v} verb of Go's {@code fmt}, which upstream's errors use for
 * values.
 */
public final class GoValueFormatter {

    private GoValueFormatter() {}

    /** Formats a value as {@code map[a:1 b:[x y]]}, with sorted keys and unquoted strings. */
    public static String of(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT ->
                    value.propertyStream()
                            .sorted(java.util.Map.Entry.comparingByKey())
                            .map(entry -> entry.getKey() + ":" + of(entry.getValue()))
                            .collect(Collectors.joining(" ", "map[", "]"));
            case ARRAY ->
                    value.valueStream()
                            .map(GoValueFormatter::of)
                            .collect(Collectors.joining(" ", "[", "]"));
            case NULL, MISSING -> "<nil>";
            default -> value.asString();
        };
    }

    /** Returns Go's name for the type of a decoded value. */
    public static String typeOf(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "string";
            case BOOLEAN -> "bool";
            case NUMBER -> value.isIntegralNumber() ? "int64" : "float64";
            case ARRAY -> "[]interface {}";
            case NULL -> "<nil>";
            default -> "map[string]interface {}";
        };
    }
}
