package dev.kaptan.runtime.docker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

/** Parses the timestamps that the engine puts before log messages. */
final class LogTimestamps {

    /**
     * The length of a timestamp prefix: RFC 3339 in UTC with nine fractional digits, and a space.
     */
    static final int LENGTH = "2006-01-02T15:04:05.000000000Z ".length();

    private LogTimestamps() {}

    static Instant time(byte[] message) throws IOException {
        if (message.length < LENGTH) {
            throw new IOException("the engine sent a log message without a timestamp");
        }
        return Instant.parse(new String(message, 0, LENGTH - 1, StandardCharsets.US_ASCII));
    }

    static byte[] stripTimestamp(byte[] message) {
        return Arrays.copyOfRange(message, LENGTH, message.length);
    }

    /** Returns false for a partial line that continues in the next message of its stream. */
    static boolean endsLine(byte[] message) {
        return message[message.length - 1] == '\n';
    }
}
