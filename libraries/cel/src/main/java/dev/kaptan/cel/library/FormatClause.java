package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * One clause of a format string, such as {@code %.2f}.
 *
 * @param textBefore the literal text since the previous clause
 * @param verb the conversion letter, or {@link #END} for the trailing text
 * @param precision the number of decimals, or -1 if unspecified
 */
public record FormatClause(String textBefore, char verb, int precision) {

    public static final char END = 0;
    private static final int MAX_PRECISION = 1000;

    /**
     * Parses a format string.
     *
     * @throws CelException if a clause is malformed
     */
    public static List<FormatClause> parse(String format) {
        var clauses = new ArrayList<FormatClause>();
        var text = new StringBuilder();
        int index = 0;
        while (index < format.length()) {
            char unit = format.charAt(index++);
            if (unit != '%') {
                text.append(unit);
            } else if (index < format.length() && format.charAt(index) == '%') {
                text.append('%');
                index++;
            } else {
                int start = index;
                while (index < format.length() && isPrecision(format, start, index)) {
                    index++;
                }
                clauses.add(clause(text.toString(), format, start, index));
                text.setLength(0);
                index++;
            }
        }
        clauses.add(new FormatClause(text.toString(), END, -1));
        return clauses;
    }

    private static boolean isPrecision(String format, int start, int index) {
        char unit = format.charAt(index);
        return index == start ? unit == '.' : unit >= '0' && unit <= '9';
    }

    private static FormatClause clause(String before, String format, int start, int end) {
        if (end >= format.length()) {
            throw malformed("unexpected end of string");
        }
        char verb = format.charAt(end);
        if ("sdfebxXo".indexOf(verb) < 0) {
            throw malformed("unrecognized formatting clause \"" + verb + "\"");
        }
        return new FormatClause(before, verb, start == end ? -1 : precision(format, start, end));
    }

    private static int precision(String format, int start, int end) {
        String digits = format.substring(start + 1, end);
        if (digits.isEmpty() || digits.length() > 4 || Integer.parseInt(digits) > MAX_PRECISION) {
            throw malformed("error while parsing precision: invalid precision \"" + digits + "\"");
        }
        return Integer.parseInt(digits);
    }

    private static CelException malformed(String detail) {
        return new CelException("could not parse formatting clause: " + detail);
    }

    public static String tooMany(int expected, int got) {
        return "too many arguments supplied to string.format (expected %d, got %d)"
                .formatted(expected, got);
    }

    /** Returns why this clause cannot format the type, or null if it can. */
    public @Nullable String typeError(String type) {
        boolean integer = type.equals("int") || type.equals("uint");
        return switch (verb) {
            case 'd' -> integer ? null : "decimal clause can only be used on integers" + was(type);
            case 'o' -> integer ? null : "octal clause can only be used on integers" + was(type);
            case 'f' ->
                    type.equals("double")
                            ? null
                            : "fixed-point clause can only be used on doubles" + was(type);
            case 'e' ->
                    type.equals("double")
                            ? null
                            : "scientific clause can only be used on doubles" + was(type);
            case 'b' ->
                    integer || type.equals("bool")
                            ? null
                            : "only integers and bools can be formatted as binary" + was(type);
            case 'x', 'X' ->
                    integer || type.equals("string") || type.equals("bytes")
                            ? null
                            : "only integers, byte buffers, and strings can be formatted as hex"
                                    + was(type);
            default -> null;
        };
    }

    private static String was(String type) {
        return ", was given " + type;
    }
}
