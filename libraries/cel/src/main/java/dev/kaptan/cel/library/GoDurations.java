package dev.kaptan.cel.library;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations like Go's <a
 * href="https://pkg.go.dev/time#ParseDuration">time.ParseDuration</a>: {@code 1h30m}, {@code
 * -1.5s}, {@code 0}.
 */
public final class GoDurations {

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
    private static final int MAX_TEXT_LENGTH = 100;

    private GoDurations() {}

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException with Go's message if the text is invalid or out of range
     */
    public static Duration parse(String text) {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        String amount = signed ? text.substring(1) : text;
        if (amount.equals("0")) {
            return Duration.ZERO;
        }
        if (amount.isEmpty() || amount.length() > MAX_TEXT_LENGTH) {
            throw invalid(text);
        }
        Matcher part = PART.matcher(amount);
        BigDecimal nanos = BigDecimal.ZERO;
        while (part.regionStart() < amount.length()) {
            if (!part.lookingAt()) {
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

    private static long nanos(String unit, String text) {
        Long nanos = NANOS.get(unit);
        if (nanos != null) {
            return nanos;
        }
        throw new IllegalArgumentException(
                unit.isEmpty()
                        ? "time: missing unit in duration " + quoted(text)
                        : "time: unknown unit " + quoted(unit) + " in duration " + quoted(text));
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("time: invalid duration " + quoted(text));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
