package dev.kaptan.client.meta;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Formats and parses {@code metav1.Time} and {@code metav1.MicroTime} timestamps. */
public final class ApiTimestamps {

    private static final long THOUSAND_YEARS = 31_556_952_000L;

    private ApiTimestamps() {}

    /** Formats a {@code metav1.Time}: RFC 3339 in whole seconds. */
    public static String seconds(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /**
     * Adds seconds to a time. Adds at most 1,000 years, so that huge API values do not overflow.
     */
    public static Instant plusSecondsCapped(Instant time, long seconds) {
        return time.plusSeconds(Math.min(seconds, THOUSAND_YEARS));
    }

    /** Parses an RFC 3339 timestamp; returns null for null or empty input. */
    public static @Nullable Instant parse(@Nullable String time) {
        return time == null || time.isEmpty()
                ? null
                : DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(time, Instant::from);
    }
}
