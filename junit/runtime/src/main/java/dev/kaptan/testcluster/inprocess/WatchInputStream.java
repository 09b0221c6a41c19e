package dev.kaptan.testcluster.inprocess;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** The events of a watch as lines of JSON, for one reader. */
final class WatchInputStream extends InputStream implements ApiResponse.Frames.Sink {

    private final ApiResponse.Frames frames;
    private final Consumer<WatchInputStream> onClose;
    private final Thread writer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
    private boolean ended;

    WatchInputStream(ApiResponse.Frames frames, Consumer<WatchInputStream> onClose) {
        this.frames = frames;
        this.onClose = onClose;
        writer = BlockingIoThreads.builder().name("in-process-watch").unstarted(this::copy);
    }

    void start() {
        writer.start();
    }

    private void copy() {
        try {
            frames.copyTo(this);
        } catch (IOException | InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            change(() -> ended = true);
        }
    }

    @Override
    public void frame(byte[] event) {
        change(() -> {
            chunks.add(ByteBuffer.wrap(event));
            chunks.add(ByteBuffer.wrap(new byte[] {'\n'}));
        });
    }

    @Override
    public void flush() {}

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            arrived.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Checks the source first, because events move from there to the reader. */
    boolean isIdle() {
        if (!frames.isCaughtUp()) {
            return false;
        }
        lock.lock();
        try {
            return chunks.isEmpty() && lock.hasWaiters(arrived);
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
            while (chunks.isEmpty() && !ended) {
                arrived.await();
            }
            return chunks.isEmpty() ? -1 : take(target, offset, length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while watching");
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
        return taken;
    }

    @Override
    public void close() {
        writer.interrupt();
        onClose.accept(this);
    }
}
