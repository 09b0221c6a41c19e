package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * Selects the part of a container log to read.
 *
 * @param follow whether to keep reading until the container exits
 * @param timestamps whether to prefix each line with an RFC 3339 nanosecond timestamp and a space
 * @param since the earliest time to include; null for all
 * @param tailLines the number of lines from the end; null for all
 * @param limitBytes the maximum number of bytes; null for no limit
 */
public record LogOptions(
        boolean follow,
        boolean timestamps,
        @Nullable Instant since,
        @Nullable Long tailLines,
        @Nullable Long limitBytes) {

    public LogOptions {
        if (tailLines != null) {
            ArgumentChecks.notNegative("tailLines", tailLines);
        }
        if (limitBytes != null) {
            ArgumentChecks.positive("limitBytes", limitBytes);
        }
    }

    /** Returns options that read the existing log without following it. */
    public static LogOptions all() {
        return new LogOptions(false, false, null, null, null);
    }

    /** Returns options that read the existing log and follow it. */
    public static LogOptions following() {
        return new LogOptions(true, false, null, null, null);
    }
}
