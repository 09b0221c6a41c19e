package dev.kaptan.helpers;

import java.util.Optional;

/** Formats and parses strings as Go does, where the result must match upstream's. */
public final class GoStrings {
    private GoStrings() {}

    /** Parses like {@code strconv.ParseBool}; empty if that fails. */
    public static Optional<Boolean> parseBool(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "True", "TRUE" -> Optional.of(true);
            case "0", "f", "F", "false", "False", "FALSE" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Quotes a string like Go's {@code %q}. */
    public static String quote(String text) {
        var quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> escaped(c, quoted));
        return quoted.append('"').toString();
    }

    private static void escaped(int c, StringBuilder out) {
        int known = "\u0007\b\f\n\r\t\u000b\\\"".indexOf(c);
        if (known >= 0) {
            out.append('\\').append("abfnrtv\\\"".charAt(known));
        } else if (c < ' ' || c == 0x7f) {
            out.append("\\x%02x".formatted(c));
        } else if (printable(c)) {
            out.appendCodePoint(c);
        } else {
            out.append((c < 0x10000 ? "\\u%04x" : "\\U%08x").formatted(c));
        }
    }

    private static boolean printable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.PRIVATE_USE,
                    Character.SURROGATE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            case Character.SPACE_SEPARATOR -> c == ' ';
            default -> true;
        };
    }
}
