package dev.kaptan.helpers;

/** Formats strings as Go does, for messages that must match upstream's. */
public final class GoStrings {
    private GoStrings() {}

    /** Quotes like Go's {@code %q}, except that non-ASCII characters are never escaped. */
    public static String quote(String text) {
        var quoted = new StringBuilder("\"");
        for (int index = 0; index < text.length(); index++) {
            char unit = text.charAt(index);
            switch (unit) {
                case '\u0007' -> quoted.append("\\a");
                case '\b' -> quoted.append("\\b");
                case '\f' -> quoted.append("\\f");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case '\u000b' -> quoted.append("\\v");
                case '\\' -> quoted.append("\\\\");
                case '"' -> quoted.append("\\\"");
                default -> quoted.append(unit);
            }
        }
        return quoted.append('"').toString();
    }
}
