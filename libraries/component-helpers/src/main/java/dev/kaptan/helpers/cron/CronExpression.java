package dev.kaptan.helpers.cron;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * A five-field cron expression. It fires at every minute whose local time matches, so a time
 * skipped by a daylight saving change does not fire, and a repeated time fires twice.
 */
record CronExpression(
        CronField minutes,
        CronField hours,
        CronField days,
        CronField months,
        CronField weekdays,
        ZoneId zone)
        implements CronSchedule {
    /**
     * Ends the search for a date that never occurs, such as February 30. Same limit as upstream.
     */
    private static final int SEARCH_LIMIT_YEARS = 5;

    private static final List<String> MONTHS =
            List.of(
                    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                    "dec");
    private static final List<String> WEEKDAYS =
            List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final Map<String, String> DESCRIPTORS =
            Map.of(
                    "@yearly", "0 0 1 1 *",
                    "@annually", "0 0 1 1 *",
                    "@monthly", "0 0 1 * *",
                    "@weekly", "0 0 * * 0",
                    "@daily", "0 0 * * *",
                    "@midnight", "0 0 * * *",
                    "@hourly", "0 * * * *");

    static CronExpression parse(String expression, ZoneId zone) {
        if (expression.startsWith("@") && !DESCRIPTORS.containsKey(expression)) {
            throw new IllegalArgumentException("unrecognized descriptor: " + expression);
        }
        var text =
                DESCRIPTORS
                        .getOrDefault(expression, expression)
                        .replaceAll("(?U)\\s+", " ")
                        .strip();
        var fields = text.isEmpty() ? new String[0] : text.split("\\s+", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException(
                    "expected exactly 5 fields, found %d: [%s]"
                            .formatted(fields.length, String.join(" ", fields)));
        }
        return new CronExpression(
                CronField.parse(fields[0], 0, 59, List.of()),
                CronField.parse(fields[1], 0, 23, List.of()),
                CronField.parse(fields[2], 1, 31, List.of()),
                CronField.parse(fields[3], 1, 12, MONTHS),
                CronField.parse(fields[4], 0, 6, WEEKDAYS),
                zone);
    }

    @Override
    public @Nullable Instant next(Instant after) {
        var time = after.atZone(zone).truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        int lastYear = time.getYear() + SEARCH_LIMIT_YEARS;
        while (time.getYear() <= lastYear) {
            var date = time.toLocalDate();
            if (!matches(date)) {
                time = following(date).atStartOfDay(zone);
            } else if (!hours.contains(time.getHour())) {
                // Skips to the next hour by adding minutes, which is correct across daylight saving
                // changes.
                time = time.plusMinutes(60L - time.getMinute());
            } else if (!minutes.contains(time.getMinute())) {
                time = time.plusMinutes(1);
            } else {
                return time.toInstant();
            }
        }
        return null;
    }

    private LocalDate following(LocalDate date) {
        return months.contains(date.getMonthValue())
                ? date.plusDays(1)
                : date.withDayOfMonth(1).plusMonths(1);
    }

    /** If both day of month and day of week are restricted, either may match. */
    private boolean matches(LocalDate date) {
        boolean day = days.contains(date.getDayOfMonth());
        boolean weekday = weekdays.contains(date.getDayOfWeek().getValue() % 7);
        boolean either = !days.any() && !weekdays.any();
        return months.contains(date.getMonthValue())
                && (either ? (day || weekday) : (day && weekday));
    }

    @Override
    public @Nullable Instant last(Instant start, Instant now) {
        // Search a window that doubles each time, to avoid iterating over every run missed during a
        // long outage.
        for (var back = Duration.ofMinutes(1); ; back = back.multipliedBy(2)) {
            var from = now.minus(back);
            boolean whole = !from.isAfter(start);
            var run = next(whole ? start : from);
            if (run != null && !run.isAfter(now)) {
                return lastFrom(run, now);
            }
            if (whole) {
                return null;
            }
        }
    }

    private Instant lastFrom(Instant first, Instant now) {
        var last = first;
        for (var run = next(last); run != null && !run.isAfter(now); run = next(run)) {
            last = run;
        }
        return last;
    }
}
