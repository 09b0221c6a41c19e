package dev.kaptan.cel.library;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.TypeValue;
import dev.kaptan.cel.value.UInt;
import dev.kaptan.cel.value.ValueFormatter;
import dev.kaptan.helpers.GoStrings;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Formatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The CEL string function {@code format}, as in {@code 'got %d'.format([self])}. */
final class FormatFunction {

    private static final int DECIMALS = 6;

    private FormatFunction() {}

    static void addTo(FunctionLibrary library) {
        library.add("format", FormatFunction::format, "string.(list(dyn)) string");
    }

    private static Object format(Object[] in, CostBudget budget) {
        List<FormatClause> clauses = FormatClause.parse(StringFunctions.text(in[0]));
        List<?> arguments = (List<?>) in[1];
        var result = new StringBuilder();
        int next = 0;
        for (FormatClause clause : clauses) {
            result.append(clause.textBefore());
            if (clause.verb() == FormatClause.END) {
                continue;
            }
            if (next >= arguments.size()) {
                throw new CelException("index " + next + " out of range");
            }
            result.append(formatted(clause, arguments.get(next++), budget));
        }
        if (next < arguments.size()) {
            throw new CelException(FormatClause.tooMany(next, arguments.size()));
        }
        return result.toString();
    }

    private static String formatted(FormatClause clause, Object value, CostBudget budget) {
        String wrong = clause.typeError(TypeValue.nameOf(value));
        if (wrong != null) {
            throw new CelException("error during formatting: " + wrong);
        }
        budget.chargeWork(8);
        return switch (clause.verb()) {
            case 's' -> value instanceof BytesValue bytes ? bytes.decode() : plain(value, budget);
            case 'd' -> ValueFormatter.of(value);
            case 'f' -> fixed((Double) value, clause.precision());
            case 'e' -> scientific((Double) value);
            case 'b' -> value instanceof Boolean truth ? (truth ? "1" : "0") : radix(value, 2);
            case 'o' -> radix(value, 8);
            case 'x' -> hex(value);
            default -> hex(value).toUpperCase(Locale.ROOT);
        };
    }

    private static String plain(Object value, CostBudget budget) {
        return value instanceof List<?> || value instanceof MapValue
                ? nested(value, budget)
                : ValueFormatter.of(value);
    }

    /** Formats a value inside a list or map, where strings are quoted. */
    private static String nested(Object value, CostBudget budget) {
        budget.chargeWork(8);
        return switch (value) {
            case String text -> GoStrings.quote(text);
            case Double number -> fixed(number, -1);
            case BytesValue bytes -> "b" + GoStrings.quote(bytes.decode());
            case Duration duration -> "duration(\"" + ValueFormatter.of(duration) + "\")";
            case OffsetDateTime time -> "timestamp(\"" + ValueFormatter.of(time) + "\")";
            case List<?> list ->
                    list.stream()
                            .map(element -> nested(element, budget))
                            .collect(Collectors.joining(", ", "[", "]"));
            case MapValue map -> entries(map, budget);
            case CelNull none -> "null";
            default -> ValueFormatter.of(value);
        };
    }

    private static String entries(MapValue map, CostBudget budget) {
        var sorted = new TreeMap<String, String>();
        for (Object key : map.keys()) {
            Object value = Objects.requireNonNull(map.get(key));
            sorted.put(nested(key, budget), nested(value, budget));
        }
        var parts = new ArrayList<String>();
        sorted.forEach((key, value) -> parts.add(key + ":" + value));
        return "{" + String.join(", ", parts) + "}";
    }

    private static String fixed(double number, int precision) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            return Double.isNaN(number) ? "NaN" : number > 0 ? "Infinity" : "-Infinity";
        }
        return new BigDecimal(number)
                .setScale(precision < 0 ? DECIMALS : precision, RoundingMode.HALF_EVEN)
                .toPlainString();
    }

    /** Formats like Go's x/text package, with six decimals and a superscript exponent. */
    private static String scientific(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            return fixed(number, 0);
        }
        String[] parts = new Formatter(Locale.ROOT).format("%.6e", number).toString().split("e");
        String power =
                parts[1].replace("+", "")
                        .replace('-', '⁻')
                        .chars()
                        .mapToObj(digit -> superscript((char) digit))
                        .collect(Collectors.joining());
        return parts[0] + "×10" + power;
    }

    private static String superscript(char digit) {
        return digit == '⁻' ? "⁻" : "" + "⁰¹²³⁴⁵⁶⁷⁸⁹".charAt(digit - '0');
    }

    private static String radix(Object value, int radix) {
        return value instanceof UInt number
                ? Long.toUnsignedString(number.bits(), radix)
                : BigInteger.valueOf((Long) value).toString(radix);
    }

    private static String hex(Object value) {
        return switch (value) {
            case String text -> HexFormat.of().formatHex(BytesValue.of(text).toArray());
            case BytesValue bytes -> HexFormat.of().formatHex(bytes.toArray());
            default -> radix(value, 16);
        };
    }
}
