package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;

/**
 * Passes each log message on only once. Engines before 23.0 reread a followed log's file from the
 * start when it is rotated quickly.
 *
 * <p>Expects whole, timestamped messages. Timestamps increase within a stream, because the engine
 * reads its clock for each line. If the clock is set back, a followed log is silent until the clock
 * has caught up.
 */
final class DeduplicatingLogSink implements LogSink {

    /**
     * How far stdout and stderr, which are written concurrently, may lag behind each other in the
     * log.
     */
    private static final Duration MAX_STREAM_SKEW = Duration.ofSeconds(1);

    private final LogSink sink;
    private final Map<LogStream, LastMessage> lastByStream = new EnumMap<>(LogStream.class);

    /**
     * The last message of a stream; a line that is too long for one message continues in others.
     */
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
     * Returns the time from which the log must be read to miss nothing.
     *
     * @param since where the read started; null for the start of the log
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
