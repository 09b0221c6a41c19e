package dev.kaptan.client.meta;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Durations as Go writes them, such as {@code 1m0.5s}. The client's own reader takes 0.5s for 5 s.
 */
public final class GoDuration {
    private static final Pattern PART =
            Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)");

    /** Repeated by {@code ++}, as {@code +} takes a piece of the stack for each part. */
    private static final Pattern WHOLE = Pattern.compile("\\+?(" + PART.pattern() + ")++|\\+?0");

    /** Of Go's durations, which are whole nanoseconds in 64 bits. */
    private static final BigDecimal LONGEST = BigDecimal.valueOf(Long.MAX_VALUE);

    private GoDuration() {}

    /**
     * Reads a duration that is not negative.
     *
     * @throws IllegalArgumentException if the text is none, or one that is too long for Go
     */
    public static Duration parse(String text) {
        var nanos = BigDecimal.ZERO;
        var parts = PART.matcher(text);
        while (parts.find()) {
            nanos = nanos.add(new BigDecimal(parts.group(1)).multiply(unit(parts.group(2))));
        }
        if (!WHOLE.matcher(text).matches() || nanos.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("failed to parse duration " + text);
        }
        return Duration.ofNanos(nanos.longValue());
    }

    /** Whole seconds as upstream's messages print them: {@code 10s}, {@code 1h0m0s}. */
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
