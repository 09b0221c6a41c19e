package dev.kaptan.api.model.custom.value;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

import dev.kaptan.helpers.time.GoDuration;

import java.util.Locale;
import java.util.Set;

/**
 * Checks the OpenAPI {@code duration} format: Go durations, and any text with a number followed by
 * a unit.
 */
final class DurationFormat {

    private static final Set<String> UNITS =
            Set.of("ns", "us", "µs", "ms", "s", "m", "h", "hr", "d", "w", "wk");

    /** The duration units that match by prefix, so that "sec" also accepts "seconds". */
    private static final Set<String> UNIT_PREFIXES =
            Set.of("nano", "micro", "milli", "sec", "min", "hour", "day", "week");

    private static final Pattern PART = Pattern.compile("(\\d+)[ \\t\\n\\f\\r]*([A-Za-zµ]+)");

    private DurationFormat() {}

    static boolean isDuration(String text) {
        try {
            GoDuration.parse(text);
            return true;
        } catch (IllegalArgumentException notGo) {
            return hasAmountWithUnit(text);
        }
    }

    private static boolean hasAmountWithUnit(String text) {
        boolean found = false;
        for (Matcher parts = PART.matcher(text); parts.find(); ) {
            try {
                Long.parseLong(parts.group(1));
            } catch (NumberFormatException tooLarge) {
                return false;
            }
            String unit = parts.group(2).toLowerCase(Locale.ROOT);
            found |= UNITS.contains(unit) || UNIT_PREFIXES.stream().anyMatch(unit::startsWith);
        }
        return found;
    }
}
