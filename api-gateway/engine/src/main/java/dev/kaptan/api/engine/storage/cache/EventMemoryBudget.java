package dev.kaptan.api.engine.storage.cache;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for the watch events of all resources. It covers the event history and the
 * queues of slow watchers. A resource is over budget when it uses more memory than remains free, so
 * no resource takes more than half (dynamic queue length thresholds, Choudhury and Hahne, IEEE/ACM
 * Transactions on Networking, 1998).
 */
public final class EventMemoryBudget {

    private static final int HEAP_DIVISOR = 8;

    private final long totalBytes;
    private final AtomicLong used = new AtomicLong();

    public EventMemoryBudget(long totalBytes) {
        this.totalBytes = totalBytes;
    }

    /** Creates a budget of one eighth of the heap. */
    public static EventMemoryBudget ofHeap() {
        return new EventMemoryBudget(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    long totalBytes() {
        return totalBytes;
    }

    /** Returns the bytes used by the events of all resources. */
    long used() {
        return used.get();
    }

    /** The memory used by the events of one resource. Thread-safe. */
    final class ResourceShare {

        private final AtomicLong own = new AtomicLong();

        void allocate(long bytes) {
            own.addAndGet(bytes);
            used.addAndGet(bytes);
        }

        void release(long bytes) {
            allocate(-bytes);
        }

        long bytes() {
            return own.get();
        }

        boolean isOverBudget() {
            return own.get() > totalBytes - used.get();
        }
    }
}
