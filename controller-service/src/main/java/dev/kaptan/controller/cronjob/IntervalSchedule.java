package dev.kaptan.controller.cronjob;

import dev.kaptan.client.meta.GoDuration;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A schedule such as {@code @every 90m}, measured from the last run in whole seconds. */
record IntervalSchedule(Duration length) implements CronSchedule {
    static final String PREFIX = "@every ";

    static IntervalSchedule parse(String expression) {
        var text = expression.substring(PREFIX.length());
        boolean negative = text.startsWith("-");
        var length = GoDuration.parse(negative ? text.substring(1) : text);
        // Upstream treats intervals shorter than a second, including negative ones, as one second.
        var seconds = negative ? Duration.ZERO : length.truncatedTo(ChronoUnit.SECONDS);
        return new IntervalSchedule(seconds.isZero() ? Duration.ofSeconds(1) : seconds);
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
