package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/**
 * Joins the messages of a long line: the engine cuts lines at 16 KiB and puts a time before every
 * piece. Takes whole messages with their times in front.
 */
final class LineJoiningLogSink implements LogSink {

    private final LogSink sink;
    private final boolean stamped;
    private final Set<LogStream> withinLine = EnumSet.noneOf(LogStream.class);

    /**
     * @param stamped whether the time stays in front of each line
     */
    LineJoiningLogSink(LogSink sink, boolean stamped) {
        this.sink = sink;
        this.stamped = stamped;
    }

    @Override
    public void write(byte[] message, LogStream stream) throws IOException {
        boolean keepsTime = stamped && !withinLine.contains(stream);
        if (LogTimestamps.endsLine(message)) {
            withinLine.remove(stream);
        } else {
            withinLine.add(stream);
        }
        sink.write(keepsTime ? message : LogTimestamps.without(message), stream);
    }
}
