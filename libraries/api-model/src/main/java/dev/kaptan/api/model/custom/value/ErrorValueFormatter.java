package dev.kaptan.api.model.custom.value;

import dev.kaptan.helpers.GoStrings;

import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;

/** Formats values as upstream's error messages print them. */
public final class ErrorValueFormatter {

    /** The exponents with which Go writes a float in plain form. */
    private record Plain(int first, int last) {
        static final Plain IN_TEXT = new Plain(-4, 5);
        static final Plain IN_JSON = new Plain(-6, 20);
    }

    private ErrorValueFormatter() {}

    /**
     * Formats the value for {@code Invalid value: ...}: strings quoted, other scalars as they are,
     * and everything else as JSON.
     */
    public static String format(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> GoStrings.quote(value.asString());
            case NUMBER -> number(value, Plain.IN_TEXT);
            case BOOLEAN -> value.asString();
            default -> json(value);
        };
    }

    /** Returns compact, HTML-safe JSON with sorted keys. */
    public static String json(JsonNode value) {
        var out = new StringBuilder();
        json(value, out);
        return out.toString();
    }

    private static void json(JsonNode value, StringBuilder out) {
        switch (value.getNodeType()) {
            case OBJECT -> object(value, out);
            case ARRAY -> {
                String separator = "[";
                for (JsonNode element : value) {
                    json(element, out.append(separator));
                    separator = ",";
                }
                out.append(value.isEmpty() ? "[]" : "]");
            }
            case STRING -> string(value.asString(), out);
            case NUMBER -> out.append(number(value, Plain.IN_JSON));
            case BOOLEAN -> out.append(value.asString());
            default -> out.append("null");
        }
    }

    private static void object(JsonNode object, StringBuilder out) {
        var sorted = new TreeMap<String, JsonNode>();
        object.properties().forEach(each -> sorted.put(each.getKey(), each.getValue()));
        String separator = "{";
        for (Map.Entry<String, JsonNode> entry : sorted.entrySet()) {
            string(entry.getKey(), out.append(separator));
            json(entry.getValue(), out.append(':'));
            separator = ",";
        }
        out.append(sorted.isEmpty() ? "{}" : "}");
    }

    private static void string(String text, StringBuilder out) {
        out.append('"');
        for (char c : text.toCharArray()) {
            int known = "\b\f\n\r\t\\\"".indexOf(c);
            if (known >= 0) {
                out.append('\\').append("bfnrt\\\"".charAt(known));
            } else if (c < ' ' || "<>&\u2028\u2029".indexOf(c) >= 0) {
                out.append("\\u%04x".formatted((int) c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }

    private static String number(JsonNode value, Plain plain) {
        return GoNumberClassifier.isInteger(value)
                ? Long.toString(value.longValue())
                : number(value.doubleValue(), plain);
    }

    /**
     * Formats a double in its shortest form, with an exponent if it is very large or very small.
     */
    public static String number(double value) {
        return number(value, Plain.IN_TEXT);
    }

    private static String number(double value, Plain plain) {
        if (value == 0 || Double.isNaN(value) || Double.isInfinite(value)) {
            return value == 0 ? "0" : Double.toString(value);
        }
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = exact.precision() - exact.scale() - 1;
        if (exponent >= plain.first() && exponent <= plain.last()) {
            return exact.toPlainString();
        }
        String mantissa = exact.movePointLeft(exponent).toPlainString();
        return "%se%s%02d".formatted(mantissa, exponent < 0 ? "-" : "+", Math.abs(exponent));
    }
}
