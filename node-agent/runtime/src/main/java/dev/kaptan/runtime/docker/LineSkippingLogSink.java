package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;

/** Counts the lines of a log, and drops the first ones. Expects whole messages. */
final class LineSkippingLogSink implements LogSink {

    private final LogSink sink;
    private final long skipped;

    /** The number of each stream's line that continues in its next message. */
    private final Map<LogStream, Long> openLines = new EnumMap<>(LogStream.class);

    private long lines;

    LineSkippingLogSink(LogSink sink, long skipped) {
        this.sink = sink;
        this.skipped = skipped;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        Long open = openLines.remove(stream);
        long line = open == null ? ++lines : open;
        if (!LogTimestamps.endsLine(message)) {
            openLines.put(stream, line);
        }
        if (line > skipped) {
            sink.write(message, stream);
        }
    }

    long lines() {
        return lines;
    }
}
