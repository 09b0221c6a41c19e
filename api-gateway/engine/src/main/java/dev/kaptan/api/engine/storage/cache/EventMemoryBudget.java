package dev.kaptan.api.engine.storage.cache;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Memory that the recent events of all resources share: those that new watches may begin with, and
 * those that slow watchers have not taken yet. Events of one resource may take as much as is still
 * free, so that a flood of one kind takes half at most and leaves room for the others (dynamic
 * queue length thresholds, Choudhury and Hahne, IEEE/ACM Transactions on Networking, 1998).
 */
public final class EventMemoryBudget {

    private static final int PART_OF_HEAP = 8;

    private final long totalBytes;
    private final AtomicLong taken = new AtomicLong();

    public EventMemoryBudget(long totalBytes) {
        this.totalBytes = totalBytes;
    }

    /** An eighth of the heap. */
    public static EventMemoryBudget ofHeap() {
        return new EventMemoryBudget(Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    }

    /** What the events of all resources take, in bytes. */
    long taken() {
        return taken.get();
    }

    /** What the events of one resource take. Safe for use by several threads. */
    final class ResourceShare {

        private final AtomicLong own = new AtomicLong();

        void take(long bytes) {
            own.addAndGet(bytes);
            taken.addAndGet(bytes);
        }

        void giveBack(long bytes) {
            take(-bytes);
        }

        long bytes() {
            return own.get();
        }

        boolean tooLarge() {
            return own.get() > totalBytes - taken.get();
        }
    }
}
