package dev.kaptan.controller.cronjob;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;

/** When a CronJob is due. Reads what upstream's parser (robfig/cron, ParseStandard) reads. */
interface CronSchedule {

    /** The first run after a time, or null where none comes within years. */
    @Nullable Instant next(Instant after);

    /** The last run after {@code start} that is not after {@code now}, or null. */
    @Nullable Instant last(Instant start, Instant now);

    /**
     * Reads an expression; {@code CRON_TZ=} in it wins over the zone.
     *
     * @throws IllegalArgumentException where it is none, with the reason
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
