package dev.kaptan.controller.cronjob;

import java.util.List;
import java.util.Locale;

/**
 * One field of a cron expression.
 *
 * @param bits the matching values
 * @param any whether the field is unrestricted, as {@code *} is and {@code *}{@code /2} is not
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
        int to = all ? last : ends.length > 1 ? number(ends[1], first, names) : from;
        int step = stepped.length > 1 ? number(stepped[1], 0, List.of()) : 1;
        if (stepped.length > 1 && ends.length == 1) {
            to = last;
        }
        if ((ends.length > 2 && !all) || stepped.length > 2 || step == 0) {
            throw new IllegalArgumentException("not a range: " + text);
        }
        if (from < first || to > last || from > to) {
            throw new IllegalArgumentException(
                    "%s is not within %d and %d".formatted(text, first, last));
        }
        long bits = 0;
        for (long value = from; value <= to; value += step) { // a step may be any int
            bits |= 1L << value;
        }
        return new CronField(bits, all && step == 1);
    }

    private static int number(String text, int first, List<String> names) {
        int named = names.indexOf(text.toLowerCase(Locale.ROOT));
        if (named >= 0) {
            return first + named;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException("failed to parse int from " + text, malformed);
        }
    }
}
