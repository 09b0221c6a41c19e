package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.adapter.LogFilters.Enough;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Ends the copying of a log after so many lines. Takes whole messages. */
final class FirstLines implements LogSink {

    private final LogSink sink;
    private final Set<Stream> withinLine = EnumSet.noneOf(Stream.class);
    private long left;

    FirstLines(LogSink sink, long lines) {
        this.sink = sink;
        this.left = lines;
    }

    @Override
    public void write(byte[] message, Stream stream) throws IOException {
        if (!withinLine.contains(stream) && --left < 0) {
            throw new Enough();
        }
        if (Stamps.endsLine(message)) {
            withinLine.remove(stream);
        } else {
            withinLine.add(stream);
        }
        sink.write(message, stream);
    }
}
