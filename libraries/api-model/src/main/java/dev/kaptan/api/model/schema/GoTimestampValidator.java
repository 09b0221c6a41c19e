package dev.kaptan.api.model.schema;

import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/** Validates RFC 3339 timestamps like upstream's {@code Time} and {@code MicroTime}. */
final class GoTimestampValidator {

    private static final String SECONDS = "2006-01-02T15:04:05Z07:00";
    private static final String MICROS = "2006-01-02T15:04:05.000000Z07:00";

    private GoTimestampValidator() {}

    static void check(String text, String definition) {
        if (CanonicalTimestamps.matches(text)) {
            return;
        }
        try {
            if (text.startsWith("+") || text.startsWith("-")) {
                // Reject signed years, which Java accepts but Go clients cannot decode.
                throw new DateTimeParseException("a year has four digits", text, 0);
            }
            OffsetDateTime.parse(text);
        } catch (DateTimeParseException e) {
            boolean micro = GoTypeNames.simpleName(definition).equals("MicroTime");
            int wrong = Math.min(e.getErrorIndex(), text.length());
            throw new TypeMismatchException(
                    "parsing time \"%s\" as \"%s\": cannot parse \"%s\" as \"%s\""
                            .formatted(
                                    text,
                                    micro ? MICROS : SECONDS,
                                    text.substring(wrong),
                                    expected(wrong)));
        }
    }

    /** Returns the element of Go's time layout at the index where parsing failed. */
    private static String expected(int index) {
        String[] parts = {"2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05"};
        int[] ends = {4, 5, 7, 8, 10, 11, 13, 14, 16, 17, 19};
        for (int i = 0; i < ends.length; i++) {
            if (index < ends[i]) {
                return parts[i];
            }
        }
        return "Z07:00";
    }
}
