package dev.kaptan.api.model.custom.value;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;

/** Compares JSON trees with numbers compared by value, so that 1 equals 1.0. */
public final class JsonValueEquality {

    private static final Comparator<JsonNode> BY_VALUE =
            (one, other) -> {
                if (one.isNumber() && other.isNumber()) {
                    return one.decimalValue().compareTo(other.decimalValue());
                }
                return one.equals(other) ? 0 : 1;
            };

    private JsonValueEquality() {}

    public static boolean isEqual(JsonNode one, JsonNode other) {
        return one.equals(BY_VALUE, other);
    }
}
