package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/**
 * Joins the messages of a long line: the engine splits lines at 16 KiB and timestamps every part.
 * Expects whole, timestamped messages.
 */
final class LineJoiningLogSink implements LogSink {

    private final LogSink sink;
    private final boolean keepTimestamps;
    private final Set<LogStream> withinLine = EnumSet.noneOf(LogStream.class);

    LineJoiningLogSink(LogSink sink, boolean keepTimestamps) {
        this.sink = sink;
        this.keepTimestamps = keepTimestamps;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        boolean keepsTime = keepTimestamps && !withinLine.contains(stream);
        if (LogTimestamps.endsLine(message)) {
            withinLine.remove(stream);
        } else {
            withinLine.add(stream);
        }
        sink.write(keepsTime ? message : LogTimestamps.stripTimestamp(message), stream);
    }
}
