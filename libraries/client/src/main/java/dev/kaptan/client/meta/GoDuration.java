package dev.kaptan.client.meta;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Parses and formats Go durations, such as {@code 1m0.5s}. fabric8's own parser misreads 0.5s as 5
 * s.
 */
public final class GoDuration {
    private static final Pattern PART =
            Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)");

    /**
     * Uses the possessive {@code ++}, because {@code +} consumes stack space for each repetition.
     */
    private static final Pattern WHOLE = Pattern.compile("\\+?(" + PART.pattern() + ")++|\\+?0");

    /** The maximum Go duration, which is a 64-bit count of nanoseconds. */
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

    private GoDuration() {}

    /**
     * Parses a non-negative duration.
     *
     * @throws IllegalArgumentException if the text is not a duration or overflows Go's range
     */
    public static Duration parse(String text) {
        var nanos = BigDecimal.ZERO;
        var parts = PART.matcher(text);
        while (parts.find()) {
            nanos = nanos.add(new BigDecimal(parts.group(1)).multiply(unit(parts.group(2))));
        }
        if (!WHOLE.matcher(text).matches() || nanos.compareTo(MAX_NANOS) > 0) {
            throw new IllegalArgumentException("failed to parse duration " + text);
        }
        return Duration.ofNanos(nanos.longValue());
    }

    /** Formats whole seconds as in upstream's messages: {@code 10s}, {@code 1h0m0s}. */
    public static String format(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds < 60) {
            return seconds + "s";
        }
        long minutes = seconds / 60;
        return minutes < 60
                ? "%dm%ds".formatted(minutes, seconds % 60)
                : "%dh%dm%ds".formatted(minutes / 60, minutes % 60, seconds % 60);
    }

    private static BigDecimal unit(String name) {
        return BigDecimal.valueOf(
                switch (name) {
                    case "h" -> 3_600_000_000_000L;
                    case "m" -> 60_000_000_000L;
                    case "s" -> 1_000_000_000L;
                    case "ms" -> 1_000_000L;
                    case "ns" -> 1L;
                    default -> 1_000L;
                });
    }
}
