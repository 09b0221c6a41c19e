package dev.kaptan.helpers.cron;

import dev.kaptan.helpers.time.GoDuration;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A schedule such as {@code @every 90m}, measured from the last run in whole seconds. */
record IntervalSchedule(Duration length) implements CronSchedule {
    static final String PREFIX = "@every ";

    static IntervalSchedule parse(String expression) {
        Duration length;
        try {
            length = GoDuration.parse(expression.substring(PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "failed to parse duration %s: %s".formatted(expression, e.getMessage()), e);
        }
        // Upstream treats intervals shorter than a second, including negative ones, as one second.
        return new IntervalSchedule(Duration.ofSeconds(Math.max(1, length.toSeconds())));
    }

    @Override
    public Instant next(Instant after) {
        return after.truncatedTo(ChronoUnit.SECONDS).plus(length);
    }

    @Override
    public @Nullable Instant last(Instant start, Instant now) {
        var first = next(start);
        return first.isAfter(now)
                ? null
                : first.plus(length.multipliedBy(Duration.between(first, now).dividedBy(length)));
    }
}
