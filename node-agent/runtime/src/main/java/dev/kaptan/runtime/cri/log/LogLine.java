package dev.kaptan.runtime.cri.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.runtime.LogSink.LogStream;

import org.jspecify.annotations.Nullable;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;

/**
 * A line of a log file: {@code TIME stdout|stderr P|F CONTENT} (CRI log format, {@code
 * design-proposals-archive/node/kubelet-cri-logging.md}).
 *
 * @param time RFC 3339, as the engine wrote it
 * @param complete false if the container's line continues in the next entry of its stream
 */
@SuppressWarnings("ArrayRecordComponent") // never compared; copying would be wasteful
record LogLine(String time, LogStream stream, boolean complete, byte[] content) {

    /** Parses a line. Returns null if it is malformed, for example truncated by a power failure. */
    static @Nullable LogLine parse(byte[] line) {
        int time = space(line, 0);
        int stream = space(line, time + 1);
        int tags = space(line, stream + 1);
        if (time < 0 || stream - time != " stdout".length() || tags < 0) {
            return null;
        }
        return new LogLine(
                new String(line, 0, time, US_ASCII),
                line[time + 4] == 'e' ? LogStream.STDERR : LogStream.STDOUT,
                line[stream + 1] == 'F',
                Arrays.copyOfRange(line, tags + 1, line.length));
    }

    private static int space(byte[] line, int from) {
        for (int i = from; i < line.length; i++) {
            if (line[i] == ' ') {
                return i;
            }
        }
        return -1;
    }

    boolean isBefore(Instant instant) {
        try {
            return Instant.parse(time).isBefore(instant);
        } catch (DateTimeException e) {
            return false;
        }
    }
}
