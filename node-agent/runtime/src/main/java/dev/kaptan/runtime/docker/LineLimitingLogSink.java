package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.adapter.LogFilters.StopCopyException;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Stops copying a log after a number of lines. Expects whole messages. */
final class LineLimitingLogSink implements LogSink {

    private final LogSink sink;
    private final Set<LogStream> withinLine = EnumSet.noneOf(LogStream.class);
    private long remaining;

    LineLimitingLogSink(LogSink sink, long lines) {
        this.sink = sink;
        this.remaining = lines;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        if (!withinLine.contains(stream) && --remaining < 0) {
            throw new StopCopyException();
        }
        if (LogTimestamps.endsLine(message)) {
            withinLine.remove(stream);
        } else {
            withinLine.add(stream);
        }
        sink.write(message, stream);
    }
}
