package dev.kaptan.helpers.cron;

import java.util.List;
import java.util.Locale;

/**
 * One field of a cron expression.
 *
 * @param bits a bit set of the matching values
 * @param any whether the field is unrestricted: true for {@code *}, false for {@code *}{@code /2}
 */
record CronField(long bits, boolean any) {

    boolean contains(int value) {
        return (bits & (1L << value)) != 0;
    }

    static CronField parse(String text, int first, int last, List<String> names) {
        var field = new CronField(0, false);
        for (var range : text.split(",", -1)) {
            if (!range.isEmpty()) {
                var more = range(range, first, last, names);
                field = new CronField(field.bits | more.bits, field.any || more.any);
            }
        }
        return field;
    }

    private static CronField range(String text, int first, int last, List<String> names) {
        var stepped = text.split("/", -1);
        var ends = stepped[0].split("-", -1);
        boolean all = ends[0].equals("*") || ends[0].equals("?");
        int from = all ? first : number(ends[0], first, names);
        require(all || ends.length <= 2, "too many hyphens: %s", text);
        int to = all ? last : ends.length > 1 ? number(ends[1], first, names) : from;
        require(stepped.length <= 2, "too many slashes: %s", text);
        int step = stepped.length > 1 ? number(stepped[1], 0, List.of()) : 1;
        if (stepped.length > 1 && ends.length == 1) {
            to = last;
        }
        require(from >= first, "beginning of range (%d) below minimum (%d): %s", from, first, text);
        require(to <= last, "end of range (%d) above maximum (%d): %s", to, last, text);
        require(from <= to, "beginning of range (%d) beyond end of range (%d): %s", from, to, text);
        require(step > 0, "step of range should be a positive number: %s", text);
        long bits = 0;
        for (long value = from; value <= to; value += step) { // a step may be any int
            bits |= 1L << value;
        }
        return new CronField(bits, all && step == 1);
    }

    private static int number(String text, int first, List<String> names) {
        int named = names.indexOf(text.replace('İ', 'i').toLowerCase(Locale.ROOT)); // as Go maps it
        if (named >= 0) {
            return first + named;
        }
        try {
            // The JDK also reads the digits of other scripts.
            int number = Integer.parseInt(text.replaceAll("\\P{ASCII}", "?"));
            require(number >= 0, "negative number (%d) not allowed: %s", number, text);
            return number;
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException(
                    "failed to parse int from %s: strconv.Atoi: parsing \"%s\": invalid syntax"
                            .formatted(text, text),
                    malformed);
        }
    }

    private static void require(boolean valid, String message, Object... arguments) {
        if (!valid) {
            throw new IllegalArgumentException(message.formatted(arguments));
        }
    }
}
