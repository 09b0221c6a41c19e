package dev.kaptan.runtime.adapter;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Passes bytes from one thread to another. The writer blocks while the pipe is full. Once the
 * reader closes the pipe, written bytes are dropped, so that the writer can keep serving its other
 * streams.
 */
public final class BoundedPipe {

    /** Several chunks of an engine, so that the threads seldom have to wake each other. */
    private static final int CAPACITY = 256 * 1024;

    private static final int FIRST_CAPACITY = 4 * 1024;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private byte[] buffer = new byte[0];
    private int start;
    private int count;
    private boolean ended;
    private boolean readerClosed;

    public void write(ByteBuffer bytes) {
        lock.lock();
        try {
            while (bytes.hasRemaining() && !readerClosed) {
                if (count == CAPACITY) {
                    changed.awaitUninterruptibly();
                } else {
                    put(bytes);
                }
            }
            bytes.position(bytes.limit());
        } finally {
            lock.unlock();
        }
    }

    private void put(ByteBuffer bytes) {
        if (count == buffer.length) {
            var larger = ByteBuffer.allocate(Math.max(FIRST_CAPACITY, 2 * count));
            count = take(larger);
            buffer = larger.array();
            start = 0;
        }
        int end = (start + count) % buffer.length;
        int length = Math.min(bytes.remaining(), buffer.length - Math.max(count, end));
        bytes.get(buffer, end, length);
        count += length;
        changed.signalAll();
    }

    private int take(ByteBuffer into) {
        int taken = Math.min(count, into.remaining());
        if (taken > 0) {
            int first = Math.min(taken, buffer.length - start);
            into.put(buffer, start, first).put(buffer, 0, taken - first);
            start = (start + taken) % buffer.length;
            count -= taken;
            changed.signalAll();
        }
        return taken;
    }

    /** Closes the write side; the reader gets the remaining bytes, then end-of-file. */
    public void end() {
        locked(() -> ended = true);
    }

    /** Closes the read side, as closing {@link #input} does. */
    public void closeReader() {
        locked(() -> readerClosed = true);
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a read would return without waiting. */
    public boolean isReadable() {
        lock.lock();
        try {
            return count > 0 || ended || readerClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Reads without waiting. Returns the number of bytes, or -1 at the end. */
    public int poll(ByteBuffer into) {
        lock.lock();
        try {
            return readerClosed || (ended && count == 0) ? -1 : take(into);
        } finally {
            lock.unlock();
        }
    }

    private int readSome(ByteBuffer into) {
        lock.lock();
        try {
            while (!isReadable()) {
                changed.awaitUninterruptibly();
            }
            return poll(into);
        } finally {
            lock.unlock();
        }
    }

    public InputStream input() {
        return new InputStream() {
            @Override
            public int read() {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                return length == 0 ? 0 : readSome(ByteBuffer.wrap(bytes, offset, length));
            }

            @Override
            public void close() {
                closeReader();
            }
        };
    }
}
