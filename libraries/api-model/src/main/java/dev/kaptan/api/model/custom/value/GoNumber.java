package dev.kaptan.api.model.custom.value;

import tools.jackson.databind.JsonNode;

/**
 * Numbers as upstream keeps them in objects without a type: an {@code int64} where the text is a
 * whole number that fits, a {@code float64} otherwise.
 */
final class GoNumber {

    /** The largest whole number up to which every double is exact. */
    private static final double EXACT = (1L << 53) - 1.0;

    private GoNumber() {}

    /** Whether upstream keeps the number as an {@code int64}. */
    static boolean isInteger(JsonNode number) {
        return number.isIntegralNumber() && number.canConvertToLong();
    }

    /** Whether a {@code float64} is taken for an integer: {@code 1.0} is, {@code 1e17} is not. */
    static boolean isWhole(double value) {
        return Math.abs(value) <= EXACT && value == Math.rint(value);
    }
}
