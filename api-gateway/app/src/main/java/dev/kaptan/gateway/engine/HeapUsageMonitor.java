package dev.kaptan.gateway.engine;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Detects from the last garbage collection whether live objects nearly fill the heap. */
public final class HeapUsageMonitor {

    private static final long GC_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final List<MemoryPoolMXBean> oldGenPools =
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .filter(pool -> pool.getName().matches("(?i).*(tenured|old).*"))
                    .toList();
    private final AtomicLong lastGcNanos = new AtomicLong(System.nanoTime());
    private final double threshold;

    /**
     * Creates a monitor.
     *
     * @param threshold the fraction of the old generation that counts as nearly full; the rest is
     *     headroom for requests and for controllers that still receive new objects
     */
    public HeapUsageMonitor(double threshold) {
        this.threshold = threshold;
    }

    /**
     * Returns whether the heap is nearly full. If it seems so, this first forces a garbage
     * collection, at most once a minute, so that deleted objects no longer count.
     */
    public boolean isNearlyFull() {
        boolean full = oldGenPools.stream().anyMatch(this::isNearlyFull);
        long last = lastGcNanos.get();
        long now = System.nanoTime();
        if (full && now - last > GC_INTERVAL_NANOS && lastGcNanos.compareAndSet(last, now)) {
            System.gc();
            return oldGenPools.stream().anyMatch(this::isNearlyFull);
        }
        return full;
    }

    private boolean isNearlyFull(MemoryPoolMXBean pool) {
        var live = pool.getCollectionUsage();
        if (live == null) {
            return false;
        }
        // In the native executable, the old generation has no limit of its own.
        long max = live.getMax() > 0 ? live.getMax() : Runtime.getRuntime().maxMemory() * 3 / 4;
        return live.getUsed() >= threshold * max;
    }
}
