package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.util.Arrays;

/** Log sinks that filter the data between the engine and the reader. */
public final class LogFilters {

    private LogFilters() {}

    /** Thrown to stop copying a log when the limit is reached or the reader has disconnected. */
    public static final class StopCopyException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * A log sink that throws {@link StopCopyException} when a byte limit is reached or its delegate
     * fails.
     */
    public static final class LimitingLogSink implements LogSink {
        private final LogSink sink;
        private final long limit;
        private long count;

        public LimitingLogSink(LogSink sink, long limit) {
            this.sink = sink;
            this.limit = limit;
        }

        @Override
        public void write(byte[] bytes, LogStream stream) throws IOException {
            long left = limit - count;
            pass(bytes.length <= left ? bytes : Arrays.copyOf(bytes, (int) left), stream);
            if (count == limit) {
                throw new StopCopyException();
            }
        }

        private void pass(byte[] bytes, LogStream stream) throws StopCopyException {
            try {
                sink.write(bytes, stream);
                count += bytes.length;
            } catch (IOException e) {
                var copyException = new StopCopyException();
                copyException.initCause(e);
                throw copyException;
            }
        }
    }
}
