package dev.kaptan.runtime;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Collects a log's stdout and stderr in memory. */
public final class CollectingLogSink implements LogSink {

    private final ByteArrayOutputStream stdout = new ByteArrayOutputStream();
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();

    @Override
    public synchronized void write(byte[] bytes, LogStream stream) {
        (stream == LogStream.STDOUT ? stdout : stderr).writeBytes(bytes);
    }

    public synchronized String stdout() {
        return stdout.toString(StandardCharsets.UTF_8);
    }

    public synchronized String stderr() {
        return stderr.toString(StandardCharsets.UTF_8);
    }
}
