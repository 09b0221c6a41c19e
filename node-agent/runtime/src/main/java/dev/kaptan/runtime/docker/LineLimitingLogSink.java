package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.adapter.LogFilters.StopCopyException;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Ends the copying of a log after so many lines. Takes whole messages. */
final class LineLimitingLogSink implements LogSink {

    private final LogSink sink;
    private final Set<LogStream> withinLine = EnumSet.noneOf(LogStream.class);
    private long left;

    LineLimitingLogSink(LogSink sink, long lines) {
        this.sink = sink;
        this.left = lines;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        if (!withinLine.contains(stream) && --left < 0) {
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
