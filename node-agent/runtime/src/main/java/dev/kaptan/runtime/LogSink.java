package dev.kaptan.runtime;

import java.io.IOException;

/** Receives the data of a container log. */
@FunctionalInterface
public interface LogSink {

    /** The container stream that a chunk was written to; a TTY writes only to stdout. */
    enum LogStream {
        STDOUT,
        STDERR
    }

    /** Receives a chunk, not necessarily a whole line; throws if the reader has disconnected. */
    void write(byte[] bytes, LogStream stream) throws IOException;
}
