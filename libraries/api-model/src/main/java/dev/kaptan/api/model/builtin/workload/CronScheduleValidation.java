package dev.kaptan.api.model.builtin.workload;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Validates cron schedules, with the messages of the parser that upstream uses (robfig/cron). */
final class CronScheduleValidation {

    /** One of the five cron fields, with its range and the names allowed for its values. */
    private record CronField(int first, int last, List<String> names) {
        int number(String text) {
            int named = names.indexOf(text.toLowerCase(Locale.ROOT));
            return named >= 0 ? first + named : parseInteger(text);
        }
    }

    private static final class MalformedScheduleException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MalformedScheduleException(String message) {
            super(message, null, false, false);
        }
    }

    private static final List<String> MONTHS =
            List.of(
                    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                    "dec");
    private static final List<String> DAYS =
            List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final List<CronField> FIELDS =
            List.of(
                    new CronField(0, 59, List.of()),
                    new CronField(0, 23, List.of()),
                    new CronField(1, 31, List.of()),
                    new CronField(1, 12, MONTHS),
                    new CronField(0, 6, DAYS));
    private static final List<String> DESCRIPTORS =
            List.of(
                    "@yearly",
                    "@annually",
                    "@monthly",
                    "@weekly",
                    "@daily",
                    "@midnight",
                    "@hourly");
    private static final String EVERY = "@every ";

    /** Uses the possessive {@code ++}, because {@code +} consumes stack for each repetition. */
    private static final Pattern DURATION =
            Pattern.compile("[+-]?((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))++|[+-]?0");

    private static final Pattern UNIT = Pattern.compile("[^0-9.+-]+");
    private static final List<String> UNITS = List.of("ns", "us", "µs", "μs", "ms", "s", "m", "h");

    private CronScheduleValidation() {}

    /** Returns the schedule's error message, or an empty string if it is valid. */
    static String validate(String schedule) {
        try {
            check(withoutZone(schedule));
            return "";
        } catch (MalformedScheduleException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String withoutZone(String schedule) {
        if (!schedule.startsWith("TZ=") && !schedule.startsWith("CRON_TZ=")) {
            return schedule;
        }
        int space = schedule.indexOf(' ');
        return space < 0 ? "" : schedule.substring(space).strip();
    }

    private static void check(String schedule) {
        if (schedule.startsWith("@")) {
            checkDescriptor(schedule);
            return;
        }
        String[] fields = schedule.isBlank() ? new String[0] : schedule.strip().split("\\s+");
        if (fields.length != FIELDS.size()) {
            throw new MalformedScheduleException(
                    "expected exactly 5 fields, found %d: [%s]"
                            .formatted(fields.length, String.join(" ", fields)));
        }
        for (int i = 0; i < fields.length; i++) {
            CronField field = FIELDS.get(i);
            Arrays.stream(fields[i].split(","))
                    .filter(range -> !range.isEmpty())
                    .forEach(range -> checkRange(range, field));
        }
    }

    private static void checkDescriptor(String schedule) {
        if (schedule.startsWith(EVERY)) {
            checkDuration(schedule);
        } else if (!DESCRIPTORS.contains(schedule)) {
            throw new MalformedScheduleException("unrecognized descriptor: " + schedule);
        }
    }

    /** Follows Go's duration syntax. */
    private static void checkDuration(String schedule) {
        String text = schedule.substring(EVERY.length());
        if (DURATION.matcher(text).matches()) {
            return;
        }
        var units = UNIT.matcher(text);
        while (units.find()) {
            if (!UNITS.contains(units.group())) {
                throw new MalformedScheduleException(
                        "failed to parse duration %s: time: unknown unit \"%s\" in duration \"%s\""
                                .formatted(schedule, units.group(), text));
            }
        }
        throw new MalformedScheduleException(
                "failed to parse duration %s: time: invalid duration \"%s\""
                        .formatted(schedule, text));
    }

    private static void checkRange(String text, CronField field) {
        String[] stepped = text.split("/", -1);
        String[] ends = stepped[0].split("-", -1);
        boolean all = ends[0].equals("*") || ends[0].equals("?");
        int first = all ? field.first() : field.number(ends[0]);
        int last = all ? field.last() : first;
        if (!all && ends.length == 2) {
            last = field.number(ends[1]);
        } else if (!all && ends.length > 2) {
            throw new MalformedScheduleException("too many hyphens: " + text);
        }
        if (stepped.length > 2) {
            throw new MalformedScheduleException("too many slashes: " + text);
        }
        int step = stepped.length == 2 ? parseInteger(stepped[1]) : 1;
        if (stepped.length == 2 && ends.length == 1) {
            last = field.last();
        }
        checkBounds(first, last, step, field, text);
    }

    private static void checkBounds(int first, int last, int step, CronField field, String text) {
        if (first < field.first()) {
            throw new MalformedScheduleException(
                    "beginning of range (%d) below minimum (%d): %s"
                            .formatted(first, field.first(), text));
        }
        if (last > field.last()) {
            throw new MalformedScheduleException(
                    "end of range (%d) above maximum (%d): %s".formatted(last, field.last(), text));
        }
        if (first > last) {
            throw new MalformedScheduleException(
                    "beginning of range (%d) beyond end of range (%d): %s"
                            .formatted(first, last, text));
        }
        if (step == 0) {
            throw new MalformedScheduleException(
                    "step of range should be a positive number: " + text);
        }
    }

    private static int parseInteger(String text) {
        try {
            int number = Integer.parseInt(text);
            if (number < 0) {
                throw new MalformedScheduleException(
                        "negative number (%d) not allowed: %s".formatted(number, text));
            }
            return number;
        } catch (NumberFormatException e) {
            throw new MalformedScheduleException(
                    "failed to parse int from %s: strconv.Atoi: parsing \"%s\": invalid syntax"
                            .formatted(text, text));
        }
    }
}
