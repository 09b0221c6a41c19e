package dev.kaptan.agent.server;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Executor;

/**
 * Collects small writes, and flushes them when the buffer is full or an executor gets to it. A log
 * that is flushed after each line costs a system call and a TLS record per line.
 */
final class DelayedFlushStream implements AutoCloseable {

    private static final int BUFFER_BYTES = 32 * 1024;

    private final OutputStream out;
    private final Executor delay;
    private boolean scheduled;
    private boolean closed;

    /**
     * @param delay runs a flush after the longest time that a byte may wait
     */
    DelayedFlushStream(OutputStream out, Executor delay) {
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        this.delay = delay;
    }

    /** Throws if this or an earlier write has failed. */
    synchronized void write(byte[] bytes) throws IOException {
        if (closed) {
            throw new IOException("the reader has left");
        }
        out.write(bytes);
        if (!scheduled) {
            scheduled = true;
            delay.execute(this::flush);
        }
    }

    private synchronized void flush() {
        scheduled = false;
        try {
            if (!closed) {
                out.flush();
            }
        } catch (IOException left) {
            closed = true;
        }
    }

    /** Flushes the rest, and never uses the stream again. It stays open. */
    @Override
    public synchronized void close() {
        flush();
        closed = true;
    }
}
