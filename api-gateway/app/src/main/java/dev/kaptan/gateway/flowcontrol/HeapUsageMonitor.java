package dev.kaptan.gateway.flowcontrol;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Knows by the last collection whether live objects nearly fill the heap. */
public final class HeapUsageMonitor {

    private static final long LOOK_AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

    private final List<MemoryPoolMXBean> old =
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .filter(pool -> pool.getName().matches(".*(Tenured|Old).*"))
                    .toList();
    private final AtomicLong lookedAt = new AtomicLong(System.nanoTime());
    private final double part;

    /**
     * @param part of the old generation that counts as nearly full; the rest is for what requests
     *     make, and for controllers that still hear of new objects
     */
    public HeapUsageMonitor(double part) {
        this.part = part;
    }

    /** Where it is, what was deleted since is found out by a collection, once a minute at most. */
    public boolean nearlyFull() {
        boolean full = old.stream().anyMatch(this::nearlyFull);
        long last = lookedAt.get();
        long now = System.nanoTime();
        if (full && now - last > LOOK_AGAIN_NANOS && lookedAt.compareAndSet(last, now)) {
            System.gc();
            return old.stream().anyMatch(this::nearlyFull);
        }
        return full;
    }

    private boolean nearlyFull(MemoryPoolMXBean pool) {
        var live = pool.getCollectionUsage();
        return live != null && live.getMax() > 0 && live.getUsed() >= part * live.getMax();
    }
}
