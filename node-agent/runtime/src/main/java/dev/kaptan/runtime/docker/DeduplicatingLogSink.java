package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;

/**
 * Drops duplicate log messages by comparing timestamps. Docker before 23.0 rereads a followed log
 * file from the start when the log rotates quickly.
 *
 * <p>Each write must be one whole, timestamped message. If the host's clock is set back, new
 * messages are dropped until it has caught up.
 */
final class DeduplicatingLogSink implements LogSink {

    /**
     * How far stdout and stderr, which are written concurrently, may lag behind each other in the
     * log.
     */
    private static final Duration MAX_STREAM_SKEW = Duration.ofSeconds(1);

    private final LogSink sink;
    private final Map<LogStream, LastMessage> lastByStream = new EnumMap<>(LogStream.class);

    /** The time of the last message on stdout or stderr, and whether that message ended a line. */
    private record LastMessage(Instant time, boolean endsLine) {}

    DeduplicatingLogSink(LogSink sink) {
        this.sink = sink;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        Instant time = LogTimestamps.time(message);
        LastMessage last = lastByStream.get(stream);
        if (last != null && isRepeated(time, last)) {
            return;
        }
        sink.write(message, stream);
        lastByStream.put(stream, new LastMessage(time, LogTimestamps.endsLine(message)));
    }

    private static boolean isRepeated(Instant time, LastMessage last) {
        return last.endsLine ? !time.isAfter(last.time) : time.isBefore(last.time);
    }

    /**
     * Returns the time from which a second read must start so that it misses no message.
     *
     * @param since the start time of the first read, or null for the start of the log
     */
    @Nullable Instant resumeFrom(@Nullable Instant since) {
        Instant earliest =
                lastByStream.values().stream()
                        .map(last -> last.time.minus(MAX_STREAM_SKEW))
                        .min(Instant::compareTo)
                        .orElse(since);
        return since != null && earliest != null && earliest.isBefore(since) ? since : earliest;
    }
}
