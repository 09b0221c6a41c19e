package dev.kaptan.api.model.json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Normalizes values to match how Go's decoder represents unstructured JSON. */
public final class GoValueNormalizer {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final double MAX_WITHOUT_EXPONENT = 1e21;

    private GoValueNormalizer() {}

    /**
     * Converts numbers to the precision of {@code int64} and {@code float64}, so that {@code 1.0}
     * becomes 1. Modifies {@code tree}.
     *
     * @throws MalformedBodyException if a number is too large
     */
    public static void normalizeNumbers(ObjectNode tree) {
        rewrite(tree, value -> value.isNumber() ? number(value) : value);
    }

    private static JsonNode number(JsonNode value) {
        if (value.isIntegralNumber() && value.canConvertToLong()) {
            return value;
        }
        double number = value.decimalValue().doubleValue();
        if (Double.isInfinite(number)) {
            throw MalformedBodyException.of(rangeError(value));
        }
        var exact = new BigDecimal(Double.toString(number)).stripTrailingZeros();
        boolean whole = number == Math.rint(number) && Math.abs(number) < MAX_WITHOUT_EXPONENT;
        if (!whole) {
            return NODES.numberNode(exact);
        }
        return Math.abs(number) < Long.MAX_VALUE
                ? Json.number(exact.longValue())
                : NODES.numberNode(exact.toBigInteger());
    }

    public static boolean exceedsFloat64(JsonNode number) {
        return Double.isInfinite(number.decimalValue().doubleValue());
    }

    /** Returns Go's error for a number that {@linkplain #exceedsFloat64 is too large}. */
    public static String rangeError(JsonNode number) {
        return "json: cannot unmarshal number %s into Go value of type float64"
                .formatted(format(number.decimalValue()));
    }

    /**
     * Formats a number in plain notation, or with an exponent if that would need too many digits.
     */
    public static String format(BigDecimal number) {
        boolean plain = number.scale() >= 0 && number.scale() < 100;
        return plain ? number.toPlainString() : number.unscaledValue() + "e" + -number.scale();
    }

    /** Replaces unpaired surrogates, which UTF-8 cannot encode. Modifies {@code tree}. */
    static JsonNode replaceLoneSurrogates(JsonNode tree) {
        return rewritten(
                tree,
                value -> {
                    String text = value.isString() ? value.stringValue() : "";
                    String whole = withoutLoneSurrogates(text);
                    return whole == null ? value : NODES.stringNode(whole);
                });
    }

    /** Returns the text with each unpaired surrogate replaced, or null if it has none. */
    private static @Nullable String withoutLoneSurrogates(String text) {
        boolean broken =
                text.codePoints()
                        .anyMatch(
                                c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE);
        if (!broken) {
            return null;
        }
        var whole = new StringBuilder();
        text.codePoints()
                .map(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE ? 0xfffd : c)
                .forEach(whole::appendCodePoint);
        return whole.toString();
    }

    private static JsonNode rewritten(JsonNode node, UnaryOperator<JsonNode> change) {
        if (!node.isContainer()) {
            return change.apply(node);
        }
        rewrite(node, change);
        return node;
    }

    private static void rewrite(JsonNode container, UnaryOperator<JsonNode> change) {
        if (container instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, rewritten(array.get(i), change));
            }
        }
        for (Map.Entry<String, JsonNode> entry : container.properties()) {
            entry.setValue(rewritten(entry.getValue(), change));
        }
    }
}
