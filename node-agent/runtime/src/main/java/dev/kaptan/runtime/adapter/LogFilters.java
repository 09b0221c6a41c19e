package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.LogSink;

import java.io.IOException;
import java.util.Arrays;

/** Sinks that stand between the engine and the reader of a log. */
public final class LogFilters {

    private LogFilters() {}

    /** Ends the copy: the limit is reached or the reader is gone. */
    public static final class StopCopyException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** Counts, stops at a limit, and tells the reader's failures from the engine's. */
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
                var enough = new StopCopyException();
                enough.initCause(e);
                throw enough;
            }
        }
    }
}
