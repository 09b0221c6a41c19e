package dev.kaptan.helpers.time;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.UserException;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations like Go's <a
 * href="https://pkg.go.dev/time#ParseDuration">time.ParseDuration</a>: {@code 1h30m}, {@code
 * -1.5s}, {@code 0}. fabric8's parser is not used because it reads {@code 0.5s} as 5 seconds.
 */
public final class GoDuration {

    private static final Pattern PART = Pattern.compile("([0-9]+\\.?[0-9]*|\\.[0-9]+)([^.0-9]*)");
    private static final Map<String, Long> NANOS =
            Map.of(
                    "ns", 1L,
                    "us", 1_000L,
                    "µs", 1_000L,
                    "μs", 1_000L,
                    "ms", 1_000_000L,
                    "s", 1_000_000_000L,
                    "m", 60_000_000_000L,
                    "h", 3_600_000_000_000L);

    /** Limits the length of a number, because parsing time grows quadratically with it. */
    private static final int MAX_NUMBER_LENGTH = 100;

    private GoDuration() {}

    /**
     * Parses a duration.
     *
     * @throws UserException with Go's message if the text is invalid or out of range
     */
    public static Duration parse(String text) {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        String amount = signed ? text.substring(1) : text;
        if (amount.equals("0")) {
            return Duration.ZERO;
        }
        if (amount.isEmpty()) {
            throw invalid(text);
        }
        Matcher part = PART.matcher(amount);
        BigDecimal nanos = BigDecimal.ZERO;
        while (part.regionStart() < amount.length()) {
            if (!part.lookingAt() || part.group(1).length() > MAX_NUMBER_LENGTH) {
                throw invalid(text);
            }
            var unit = BigDecimal.valueOf(nanos(part.group(2), text));
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit));
            part.region(part.end(), amount.length());
        }
        try {
            long exact = nanos.toBigInteger().longValueExact();
            return Duration.ofNanos(text.startsWith("-") ? -exact : exact);
        } catch (ArithmeticException e) {
            throw invalid(text);
        }
    }

    /**
     * Parses a duration that must not be negative, such as a timeout.
     *
     * @throws UserException if the text is invalid, out of range or negative
     */
    public static Duration parseNonNegative(String text) {
        if (text.startsWith("-")) {
            throw new UserException("negative duration " + GoStrings.quote(text));
        }
        return parse(text);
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

    private static long nanos(String unit, String text) {
        Long nanos = NANOS.get(unit);
        if (nanos != null) {
            return nanos;
        }
        throw new UserException(
                unit.isEmpty()
                        ? "time: missing unit in duration " + GoStrings.quote(text)
                        : "time: unknown unit "
                                + GoStrings.quote(unit)
                                + " in duration "
                                + GoStrings.quote(text));
    }

    private static UserException invalid(String text) {
        return new UserException("time: invalid duration " + GoStrings.quote(text));
    }
}
