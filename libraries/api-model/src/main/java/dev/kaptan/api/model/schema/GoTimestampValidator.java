package dev.kaptan.api.model.schema;

import dev.kaptan.helpers.time.GoTimestamps;

import java.util.Arrays;
import java.util.regex.Pattern;

/** Validates RFC 3339 timestamps like upstream's {@code Time} and {@code MicroTime}. */
final class GoTimestampValidator {

    private static final String SECONDS = "2006-01-02T15:04:05Z07:00";
    private static final String MICROS = "2006-01-02T15:04:05.000000Z07:00";

    /** Go requires the seconds and four digits of a year, which Java does not. */
    private static final Pattern START =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d?:\\d\\d:\\d\\d");

    private static final Pattern MICRO_FRACTION = Pattern.compile("[.,]\\d{6}");
    private static final Pattern FRACTION = Pattern.compile("([.,]\\d+)?");
    private static final Pattern ZONE = Pattern.compile("(Z|[+-]\\d\\d:\\d\\d)$");
    private static final String EXAMPLE = "0000-00-00T00:00:00";

    private GoTimestampValidator() {}

    static void check(String text, String definition) {
        boolean micro = definition.endsWith(".MicroTime");
        if (!micro && CanonicalTimestamps.matches(text)) {
            return;
        }
        var layout = micro ? MICROS : SECONDS;
        var parser = START.matcher(text);
        if (!parser.lookingAt()) {
            int wrong = firstMismatch(text);
            throw mismatch(text, layout, wrong, expected(wrong));
        }
        int at = parser.end();
        if (!parser.usePattern(micro ? MICRO_FRACTION : FRACTION)
                .region(at, text.length())
                .lookingAt()) {
            throw mismatch(text, layout, at, ".000000");
        }
        at = parser.end();
        if (!parser.usePattern(ZONE).region(at, text.length()).lookingAt()) {
            throw mismatch(text, layout, at, "Z07:00");
        }
        try {
            GoTimestamps.parse(text);
        } catch (IllegalArgumentException e) {
            throw mismatch(text, layout, 0, expected(0));
        }
    }

    /** Returns where the first element starts that does not have the form of the layout. */
    private static int firstMismatch(String text) {
        var shape = text.replaceAll("\\d", "0");
        int at = Arrays.mismatch(shape.toCharArray(), EXAMPLE.toCharArray());
        while (at > 0 && EXAMPLE.charAt(at) == '0' && EXAMPLE.charAt(at - 1) == '0') {
            at--;
        }
        return at;
    }

    private static TypeMismatchException mismatch(
            String text, String layout, int at, String expected) {
        return new TypeMismatchException(
                "parsing time \"%s\" as \"%s\": cannot parse \"%s\" as \"%s\""
                        .formatted(text, layout, text.substring(at), expected));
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
