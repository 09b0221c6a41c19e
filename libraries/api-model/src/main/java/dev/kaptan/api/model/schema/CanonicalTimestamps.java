package dev.kaptan.api.model.schema;

import java.time.YearMonth;

/** Recognizes the form in which nearly all timestamps arrive, at a fraction of a parser's cost. */
final class CanonicalTimestamps {

    private static final String LAYOUT = "0000-00-00T00:00:00Z";

    private CanonicalTimestamps() {}

    /** Returns true only for a valid time in whole seconds and UTC, after the year 1000. */
    static boolean matches(String text) {
        if (text.length() != LAYOUT.length() || text.charAt(0) == '0') {
            return false;
        }
        for (int i = 0; i < LAYOUT.length(); i++) {
            char found = text.charAt(i);
            if (LAYOUT.charAt(i) == '0' ? found < '0' || found > '9' : found != LAYOUT.charAt(i)) {
                return false;
            }
        }
        int month = number(text, 5, 7);
        return month >= 1
                && month <= 12
                && YearMonth.of(number(text, 0, 4), month).isValidDay(number(text, 8, 10))
                && number(text, 11, 13) < 24
                && number(text, 14, 16) < 60
                && number(text, 17, 19) < 60;
    }

    private static int number(String text, int from, int to) {
        return Integer.parseInt(text, from, to, 10);
    }
}
