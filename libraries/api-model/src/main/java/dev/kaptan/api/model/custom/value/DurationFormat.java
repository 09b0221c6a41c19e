package dev.kaptan.api.model.custom.value;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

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

    private static final Pattern PART = Pattern.compile("\\d+\\s*([A-Za-zµ]+)");

    private DurationFormat() {}

    static boolean isDuration(String text) {
        if (text.matches("[+-]?0")) {
            return true;
        }
        Matcher parts = PART.matcher(text);
        while (parts.find()) {
            String unit = parts.group(1).toLowerCase(Locale.ROOT);
            if (UNITS.contains(unit) || UNIT_PREFIXES.stream().anyMatch(unit::startsWith)) {
                return true;
            }
        }
        return false;
    }
}
