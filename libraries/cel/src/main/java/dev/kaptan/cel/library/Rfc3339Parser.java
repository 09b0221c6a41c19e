package dev.kaptan.cel.library;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

/** Parses RFC 3339 timestamps with uppercase {@code T} and {@code Z}. */
public final class Rfc3339Parser {

    private static final Pattern RFC_3339 =
            Pattern.compile(
                    "[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?"
                        + "(Z|[+-][0-9]{2}:[0-9]{2})");

    private Rfc3339Parser() {}

    /**
     * Parses a timestamp.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static OffsetDateTime parse(String text) {
        if (!RFC_3339.matcher(text).matches()) {
            throw new IllegalArgumentException("invalid timestamp " + text);
        }
        try {
            return OffsetDateTime.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("invalid timestamp " + text, e);
        }
    }
}
