package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/**
 * Joins the messages of a long line: the engine cuts lines at 16 KiB and puts a time before every
 * piece. Takes whole messages with their times in front.
 */
final class WholeLines implements LogSink {

    private final LogSink sink;
    private final boolean stamped;
    private final Set<Stream> withinLine = EnumSet.noneOf(Stream.class);

    /**
     * @param stamped whether the time stays in front of each line
     */
    WholeLines(LogSink sink, boolean stamped) {
        this.sink = sink;
        this.stamped = stamped;
    }

    @Override
    public void write(byte[] message, Stream stream) throws IOException {
        boolean keepsTime = stamped && !withinLine.contains(stream);
        if (Stamps.endsLine(message)) {
            withinLine.remove(stream);
        } else {
            withinLine.add(stream);
        }
        sink.write(keepsTime ? message : Stamps.without(message), stream);
    }
}
