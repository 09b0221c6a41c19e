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
 * Events that are not delivered yet, bounded in number and size. Writers never wait: what finds no
 * room is not taken.
 */
final class AuditEventBuffer {

    /** Upstream's {@code --audit-webhook-truncate-max-batch-size}. */
    private static final int LARGEST_LIST = 10 << 20;

    private final int mostWaiting;
    private final int mostInList;
    private final long mostBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition listIsFull = lock.newCondition();
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long sentBytes;
    private int sent;
    private boolean closed;

    /**
     * @param mostWaiting events that are in no list yet
     * @param mostBytes of all events that are not delivered yet
     */
    AuditEventBuffer(int mostWaiting, int mostInList, long mostBytes) {
        this.mostWaiting = mostWaiting;
        this.mostInList = mostInList;
        this.mostBytes = mostBytes;
    }

    /** Whether there was room for an event. */
    boolean add(byte[] event) {
        lock.lock();
        try {
            if (closed
                    || waiting.size() >= mostWaiting
                    || waitingBytes + sentBytes + event.length > mostBytes) {
                return false;
            }
            waiting.add(event);
            waitingBytes += event.length;
            if (isFull()) {
                listIsFull.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Nothing waits for more events while room is short. */
    private boolean isFull() {
        return !waiting.isEmpty()
                && (waiting.size() >= Math.min(mostInList, mostWaiting)
                        || waitingBytes >= LARGEST_LIST
                        || waitingBytes + sentBytes >= mostBytes / 2);
    }

    /**
     * The next list, once it is full or the time is over; without events where there were none, and
     * null where there will be no more. Events that find no memory stay here.
     */
    @Nullable AuditEventBatch next(Duration patience) throws InterruptedException {
        List<byte[]> events;
        lock.lock();
        try {
            long left = patience.toNanos();
            while (!closed && !isFull() && left > 0) {
                left = listIsFull.awaitNanos(left);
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
            giveBack(events);
            throw e;
        }
    }

    private void giveBack(List<byte[]> events) {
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

    /** A single event may be larger than a list should be. */
    private List<byte[]> take() {
        var events = new ArrayList<byte[]>();
        long bytes = 0;
        while (events.size() < mostInList
                && !waiting.isEmpty()
                && (events.isEmpty() || bytes + waiting.element().length <= LARGEST_LIST)) {
            byte[] event = waiting.remove();
            events.add(event);
            bytes += event.length;
        }
        waitingBytes -= bytes;
        sentBytes += bytes;
        sent += events.size();
        return events;
    }

    /** The list was delivered, or is lost. */
    void forget(AuditEventBatch list) {
        lock.lock();
        try {
            sentBytes -= list.bytes();
            sent -= list.events();
        } finally {
            lock.unlock();
        }
    }

    /** How many events are neither delivered nor lost. */
    int size() {
        lock.lock();
        try {
            return waiting.size() + sent;
        } finally {
            lock.unlock();
        }
    }

    /** Takes no more events; those that wait need not wait any longer. */
    void close() {
        lock.lock();
        try {
            closed = true;
            listIsFull.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
