package dev.kaptan.helpers.cron;

import dev.kaptan.helpers.time.GoTimeZones;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;

/**
 * The schedule of a CronJob. Accepts the same syntax as upstream's parser (robfig/cron,
 * ParseStandard).
 */
public interface CronSchedule {

    /** Returns the first run after a time, or null if there is none within several years. */
    @Nullable Instant next(Instant after);

    /** Returns the last run after {@code start} and not after {@code now}, or null. */
    @Nullable Instant last(Instant start, Instant now);

    /**
     * Parses a cron expression. A {@code CRON_TZ=} prefix overrides the given time zone.
     *
     * @throws IllegalArgumentException with upstream's message if the expression is invalid
     */
    static CronSchedule parse(String expression, ZoneId zone) {
        if (expression.startsWith("TZ=") || expression.startsWith("CRON_TZ=")) {
            int space = expression.indexOf(' ');
            if (space < 0) {
                throw new IllegalArgumentException("no schedule after the time zone");
            }
            var named = zone(expression.substring(expression.indexOf('=') + 1, space));
            return parse(expression.substring(space).strip(), named);
        }
        return expression.startsWith(IntervalSchedule.PREFIX)
                ? IntervalSchedule.parse(expression)
                : CronExpression.parse(expression, zone);
    }

    private static ZoneId zone(String name) {
        try {
            return GoTimeZones.load(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "provided bad location %s: unknown time zone %s".formatted(name, name), e);
        }
    }
}
