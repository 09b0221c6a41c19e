package dev.kaptan.service.inprocess;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A response body that one thread writes while another reads it. Like a socket, it blocks the
 * writer of a slow reader, so that the server's limits for slow clients apply.
 */
public final class ResponsePipe extends InputStream {

    static final int CAPACITY_BYTES = 256 * 1024;

    private final Runnable onClose;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readable = lock.newCondition();
    private final Condition writable = lock.newCondition();
    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
    private long buffered;
    private boolean ended;
    private volatile boolean closed;
    private @Nullable IOException failure;

    /**
     * @param onClose runs if the reader closes the pipe before the writer has ended it
     */
    public ResponsePipe(Runnable onClose) {
        this.onClose = onClose;
    }

    /** Appends bytes that the caller no longer changes. Blocks while the pipe is full. */
    public void write(byte[] bytes) throws IOException {
        lock.lock();
        try {
            while (buffered >= CAPACITY_BYTES && !ended) {
                await(writable);
            }
            if (ended) {
                throw new IOException("the response is closed");
            }
            if (bytes.length > 0) {
                chunks.add(ByteBuffer.wrap(bytes));
                buffered += bytes.length;
                readable.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the body.
     *
     * @param cause what the reader gets after the remaining bytes; null for a complete body
     */
    public void end(@Nullable IOException cause) {
        lock.lock();
        try {
            if (!ended) {
                ended = true;
                failure = cause;
                readable.signalAll();
                writable.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the reader has closed the pipe. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns whether the reader has read everything and waits for more. */
    public boolean hasBlockedReader() {
        lock.lock();
        try {
            return chunks.isEmpty() && lock.hasWaiters(readable);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        lock.lock();
        try {
            while (length > 0 && chunks.isEmpty() && !ended) {
                await(readable);
            }
            if (length == 0 || !chunks.isEmpty()) {
                return take(target, offset, length);
            }
            if (failure != null) {
                throw failure;
            }
            return -1;
        } finally {
            lock.unlock();
        }
    }

    private int take(byte[] target, int offset, int length) {
        int taken = 0;
        while (taken < length && !chunks.isEmpty()) {
            var chunk = chunks.getFirst();
            int part = Math.min(chunk.remaining(), length - taken);
            chunk.get(target, offset + taken, part);
            taken += part;
            if (!chunk.hasRemaining()) {
                chunks.removeFirst();
            }
        }
        buffered -= taken;
        writable.signal();
        return taken;
    }

    private static void await(Condition condition) throws InterruptedIOException {
        try {
            condition.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during a response");
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            chunks.clear();
            if (!ended) {
                end(null);
                onClose.run();
            }
        } finally {
            lock.unlock();
        }
    }
}
