package dev.kaptan.api.model.json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves plain scalars by the YAML 1.1 rules that upstream uses: {@code yes} is true and {@code
 * 010} is 8. Timestamps and sexagesimal numbers remain strings.
 */
final class YamlScalarResolver {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern INTEGER =
            Pattern.compile("([+-]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|([0-9]+))");
    private static final int[] RADIX = {16, 2, 8, 10};
    private static final Pattern FLOAT =
            Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");

    /** Longer scalars are not parsed as numbers, because that would be slow. */
    private static final int MAX_NUMBER_LENGTH = 400;

    private YamlScalarResolver() {}

    static JsonNode of(String text) {
        if (NULLS.contains(text)) {
            return NODES.nullNode();
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return NODES.booleanNode(TRUE.contains(text));
        }
        JsonNode number = "+-.0123456789".indexOf(text.charAt(0)) < 0 ? null : number(text);
        return number == null ? NODES.stringNode(text) : number;
    }

    private static @Nullable JsonNode number(String text) {
        String plain = text.replace("_", "");
        if (plain.length() > MAX_NUMBER_LENGTH) {
            return null;
        }
        Matcher integer = INTEGER.matcher(plain);
        if (integer.matches()) {
            return parseInteger(integer);
        }
        return FLOAT.matcher(plain).matches() ? floatNode(Double.parseDouble(plain)) : null;
    }

    private static JsonNode parseInteger(Matcher integer) {
        BigInteger value = BigInteger.ZERO;
        for (int i = 0; i < RADIX.length; i++) {
            if (integer.group(i + 2) != null) {
                value = new BigInteger(integer.group(i + 2), RADIX[i]);
            }
        }
        return node(integer.group(1).equals("-") ? value.negate() : value);
    }

    /** Converts an integer to the JsonNode type that the JSON parser would create for it. */
    private static JsonNode node(BigInteger value) {
        return value.bitLength() < Long.SIZE
                ? Json.number(value.longValue())
                : NODES.numberNode(value);
    }

    /** Converts a float to JSON, as an integer if it has no fraction. Returns null for infinity. */
    private static @Nullable JsonNode floatNode(double value) {
        if (Double.isInfinite(value)) {
            return null;
        }
        var number = new BigDecimal(Double.toString(value));
        return number.stripTrailingZeros().scale() <= 0 && Math.abs(value) < 1e21
                ? node(number.toBigInteger())
                : NODES.numberNode(number);
    }
}
