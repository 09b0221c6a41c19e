package dev.kaptan.controller.cronjob;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;

/**
 * The schedule of a CronJob. Accepts the same syntax as upstream's parser (robfig/cron,
 * ParseStandard).
 */
interface CronSchedule {

    /** Returns the first run after a time, or null if there is none within several years. */
    @Nullable Instant next(Instant after);

    /** Returns the last run after {@code start} and not after {@code now}, or null. */
    @Nullable Instant last(Instant start, Instant now);

    /**
     * Parses an expression; {@code CRON_TZ=} in it overrides the zone.
     *
     * @throws IllegalArgumentException with the reason, if it is invalid
     */
    static CronSchedule parse(String expression, ZoneId zone) {
        if (expression.startsWith("TZ=") || expression.startsWith("CRON_TZ=")) {
            int space = expression.indexOf(' ');
            if (space < 0) {
                throw new IllegalArgumentException("no schedule after the time zone");
            }
            var named = ZoneId.of(expression.substring(expression.indexOf('=') + 1, space));
            return parse(expression.substring(space).strip(), named);
        }
        return expression.startsWith(IntervalSchedule.PREFIX)
                ? IntervalSchedule.parse(expression)
                : CronExpression.parse(expression, zone);
    }
}
