package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;

/**
 * Passes each message of a log on once, however often the engine sends it. Engines before 23.0 read
 * a followed log's file again from its beginning when rotations come fast.
 *
 * <p>Takes whole messages with their times in front, which only grow within a stream: the engine
 * reads its clock for each line. A clock that is set back silences a followed log until it has
 * caught up.
 */
final class DeduplicatingLogSink implements LogSink {

    /** Two streams are written side by side: one may be this far behind the other in the file. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    private final LogSink sink;
    private final Map<LogStream, LastMessage> lasts = new EnumMap<>(LogStream.class);

    /** The last message of a stream; a line that is too long for one message goes on in others. */
    private record LastMessage(Instant time, boolean endsLine) {}

    DeduplicatingLogSink(LogSink sink) {
        this.sink = sink;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        Instant time = LogTimestamps.time(message);
        LastMessage last = lasts.get(stream);
        if (last != null && isRepeated(time, last)) {
            return;
        }
        sink.write(message, stream);
        lasts.put(stream, new LastMessage(time, LogTimestamps.endsLine(message)));
    }

    private static boolean isRepeated(Instant time, LastMessage last) {
        return last.endsLine ? !time.isAfter(last.time) : time.isBefore(last.time);
    }

    /**
     * From when on the log has to be read to miss nothing.
     *
     * @param since where the reading began, null for the log's beginning
     */
    @Nullable Instant resumeFrom(@Nullable Instant since) {
        Instant earliest =
                lasts.values().stream()
                        .map(last -> last.time.minus(SLACK))
                        .min(Instant::compareTo)
                        .orElse(since);
        return since != null && earliest != null && earliest.isBefore(since) ? since : earliest;
    }
}
