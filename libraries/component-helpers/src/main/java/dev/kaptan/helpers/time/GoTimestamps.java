package dev.kaptan.helpers.time;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses timestamps like Go's <a href="https://pkg.go.dev/time#Parse">time.Parse</a> with the
 * layout RFC3339. Unlike the JDK, it requires seconds and upper case, and allows an hour of one
 * digit, a decimal comma, any number of decimals and offsets of up to a day.
 */
public final class GoTimestamps {
    /** Formats like {@code metav1.MicroTime}. */
    public static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private static final Pattern LAYOUT =
            Pattern.compile(
                    "(\\d{4})-(\\d\\d)-(\\d\\d)T(\\d\\d?):(\\d\\d):(\\d\\d)(?:[.,](\\d{1,9})\\d*+)?"
                            + "(?:Z|([+-])([01]\\d|2[0-4]):([0-5]\\d|60))");

    private GoTimestamps() {}

    /**
     * Returns the time, in UTC if its offset is beyond the JDK's range.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static OffsetDateTime parse(String text) {
        Matcher parts = LAYOUT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid timestamp " + text);
        }
        int offset =
                (number(parts, 9) * 3600 + number(parts, 10) * 60)
                        * ("-".equals(parts.group(8)) ? -1 : 1);
        try {
            return Math.abs(offset) <= ZoneOffset.MAX.getTotalSeconds()
                    ? local(parts).atOffset(ZoneOffset.ofTotalSeconds(offset))
                    : local(parts).minusSeconds(offset).atOffset(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("invalid timestamp " + text, e);
        }
    }

    private static LocalDateTime local(Matcher parts) {
        String decimals = parts.group(7) == null ? "" : parts.group(7);
        return LocalDateTime.of(
                number(parts, 1),
                number(parts, 2),
                number(parts, 3),
                number(parts, 4),
                number(parts, 5),
                number(parts, 6),
                Integer.parseInt(decimals + "0".repeat(9 - decimals.length())));
    }

    private static int number(Matcher parts, int group) {
        return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
    }
}
