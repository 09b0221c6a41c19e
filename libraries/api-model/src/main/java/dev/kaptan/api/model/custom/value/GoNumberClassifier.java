package dev.kaptan.api.model.custom.value;

import tools.jackson.databind.JsonNode;

/**
 * Classifies numbers as upstream does in unstructured objects: {@code int64} if the text is an
 * integer that fits, otherwise {@code float64}.
 */
final class GoNumberClassifier {

    /** The largest integer that a double represents unambiguously. */
    private static final double MAX_SAFE_INTEGER = (1L << 53) - 1.0;

    private GoNumberClassifier() {}

    /** Returns whether upstream represents the number as an {@code int64}. */
    static boolean isInteger(JsonNode number) {
        return number.isIntegralNumber() && number.canConvertToLong();
    }

    /**
     * Returns whether a {@code float64} counts as an integer: {@code 1.0} does, {@code 1e17} does
     * not.
     */
    static boolean isWhole(double value) {
        return Math.abs(value) <= MAX_SAFE_INTEGER && value == Math.rint(value);
    }
}
