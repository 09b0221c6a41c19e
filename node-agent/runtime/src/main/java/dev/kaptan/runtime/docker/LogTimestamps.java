package dev.kaptan.runtime.docker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

/** The times that the engine puts before the messages of a log. */
final class LogTimestamps {

    /** RFC 3339 with all nine digits of the fraction, in UTC, and a space. */
    static final int LENGTH = "2006-01-02T15:04:05.000000000Z ".length();

    private LogTimestamps() {}

    static Instant time(byte[] message) throws IOException {
        if (message.length < LENGTH) {
            throw new IOException("the engine sent a message without its time");
        }
        return Instant.parse(new String(message, 0, LENGTH - 1, StandardCharsets.US_ASCII));
    }

    static byte[] without(byte[] message) {
        return Arrays.copyOfRange(message, LENGTH, message.length);
    }

    /** False for a piece of a line that goes on in the next message of its stream. */
    static boolean endsLine(byte[] message) {
        return message[message.length - 1] == '\n';
    }
}
