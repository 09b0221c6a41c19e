package dev.kaptan.gateway.audit;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Buffers undelivered audit events, bounded by count and size. Writers never block: an event that
 * does not fit is dropped.
 */
final class AuditEventBuffer {

    /** Upstream's {@code --audit-webhook-truncate-max-batch-size}. */
    private static final int MAX_BATCH_BYTES = 10 << 20;

    private final int maxWaiting;
    private final int maxBatchSize;
    private final long maxBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition batchFull = lock.newCondition();
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long sentBytes;
    private int sent;
    private boolean closed;

    /**
     * Creates an empty buffer.
     *
     * @param maxWaiting the maximum number of events that are not yet in a batch
     * @param maxBytes the size limit for all undelivered events
     */
    AuditEventBuffer(int maxWaiting, int maxBatchSize, long maxBytes) {
        this.maxWaiting = maxWaiting;
        this.maxBatchSize = maxBatchSize;
        this.maxBytes = maxBytes;
    }

    /** Adds an event and returns whether it fit. */
    boolean add(byte[] event) {
        lock.lock();
        try {
            if (closed
                    || waiting.size() >= maxWaiting
                    || waitingBytes + sentBytes + event.length > maxBytes) {
                return false;
            }
            waiting.add(event);
            waitingBytes += event.length;
            if (isFull()) {
                batchFull.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a batch is due: it is full, or the buffer is running out of space. */
    private boolean isFull() {
        return !waiting.isEmpty()
                && (waiting.size() >= Math.min(maxBatchSize, maxWaiting)
                        || waitingBytes >= MAX_BATCH_BYTES
                        || waitingBytes + sentBytes >= maxBytes / 2);
    }

    /**
     * Waits until a batch is full or {@code maxWait} expires. If building the batch runs out of
     * memory, the events stay in the buffer.
     *
     * @return the batch, which may be empty, or null once the buffer is closed and drained
     */
    @Nullable AuditEventBatch next(Duration maxWait) throws InterruptedException {
        List<byte[]> events;
        lock.lock();
        try {
            long left = maxWait.toNanos();
            while (!closed && !isFull() && left > 0) {
                left = batchFull.awaitNanos(left);
            }
            if (closed && waiting.isEmpty()) {
                return null;
            }
            events = take();
        } finally {
            lock.unlock();
        }
        try {
            return AuditEventBatch.of(events);
        } catch (OutOfMemoryError e) {
            requeue(events);
            throw e;
        }
    }

    private void requeue(List<byte[]> events) {
        lock.lock();
        try {
            for (byte[] event : events.reversed()) {
                waiting.addFirst(event);
                waitingBytes += event.length;
                sentBytes -= event.length;
            }
            sent -= events.size();
        } finally {
            lock.unlock();
        }
    }

    /** Removes the next batch of events. An oversized event forms a batch of its own. */
    private List<byte[]> take() {
        var events = new ArrayList<byte[]>();
        long bytes = 0;
        while (events.size() < maxBatchSize
                && !waiting.isEmpty()
                && (events.isEmpty() || bytes + waiting.element().length <= MAX_BATCH_BYTES)) {
            byte[] event = waiting.remove();
            events.add(event);
            bytes += event.length;
        }
        waitingBytes -= bytes;
        sentBytes += bytes;
        sent += events.size();
        return events;
    }

    /** Releases the space of a batch that was delivered or lost. */
    void release(AuditEventBatch list) {
        lock.lock();
        try {
            sentBytes -= list.bytes();
            sent -= list.events();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of events that are neither delivered nor lost. */
    int size() {
        lock.lock();
        try {
            return waiting.size() + sent;
        } finally {
            lock.unlock();
        }
    }

    /** Stops accepting events and wakes the consumer, which no longer waits for a full batch. */
    void close() {
        lock.lock();
        try {
            closed = true;
            batchFull.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
