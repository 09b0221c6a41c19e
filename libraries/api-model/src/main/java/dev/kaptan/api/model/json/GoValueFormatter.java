package dev.kaptan.api.model.json;

import tools.jackson.databind.JsonNode;

import java.util.stream.Collectors;

/** Trees as Go's {@code fmt} prints them with {@code %v}; upstream's errors show values so. */
public final class GoValueFormatter {

    private GoValueFormatter() {}

    /** {@code map[a:1 b:[x y]]}: keys in alphabetical order, texts without quotes. */
    public static String of(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT ->
                    value.propertyStream()
                            .sorted(java.util.Map.Entry.comparingByKey())
                            .map(entry -> entry.getKey() + ":" + of(entry.getValue()))
                            .collect(Collectors.joining(" ", "map[", "]"));
            case ARRAY ->
                    value.valueStream().map(GoValueFormatter::of).collect(Collectors.joining(" ", "[", "]"));
            case NULL, MISSING -> "<nil>";
            default -> value.asString();
        };
    }
}
