package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.LogSink;

import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Splits a TTY log, which the engine sends without frame headers, into messages. A message ends at
 * a newline or after 16 KiB of text (moby's {@code defaultBufSize}). Expects a timestamped log.
 */
final class TtyLogSplitter implements LogSink {

    private static final int MAX_MESSAGE_BYTES = LogTimestamps.LENGTH + 16 * 1024;

    private final LogSink sink;
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    TtyLogSplitter(LogSink sink) {
        this.sink = sink;
    }

    @Override
    public void write(byte[] bytes, LogStream stream) throws IOException {
        for (int from = 0; from < bytes.length; ) {
            int end = end(bytes, from);
            message.write(bytes, from, end - from);
            if (bytes[end - 1] == '\n' || message.size() == MAX_MESSAGE_BYTES) {
                flush();
            }
            from = end;
        }
    }

    private int end(byte[] bytes, int from) {
        int most = Math.min(bytes.length, from + MAX_MESSAGE_BYTES - message.size());
        for (int at = from; at < most; at++) {
            if (bytes[at] == '\n') {
                return at + 1;
            }
        }
        return most;
    }

    /** Passes on an unterminated last line. */
    void flush() throws IOException {
        if (message.size() > 0) {
            sink.write(message.toByteArray(), LogStream.STDOUT);
            message.reset();
        }
    }
}
