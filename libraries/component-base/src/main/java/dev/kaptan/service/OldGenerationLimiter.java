package dev.kaptan.service;

import com.sun.management.HotSpotDiagnosticMXBean;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;

import javax.management.NotificationEmitter;

/**
 * Collects the heap whenever its old generation has grown by a quarter. The serial collector would
 * let garbage fill it up to the heap's limit, all of which becomes resident (ADR 136).
 */
final class OldGenerationLimiter {
    private static final long MIN_GROWTH_BYTES = 8L << 20;

    private OldGenerationLimiter() {}

    /** Applies for the life of the process. Does nothing with another collector. */
    static void install() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (Boolean.parseBoolean(jvm.getVMOption("UseSerialGC").getValue())) {
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool ->
                            pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                    .forEach(OldGenerationLimiter::limit);
        }
    }

    private static void limit(MemoryPoolMXBean old) {
        ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
                .addNotificationListener(
                        (exceeded, none) -> {
                            System.gc();
                            setThreshold(old);
                        },
                        null,
                        null);
        setThreshold(old);
    }

    private static void setThreshold(MemoryPoolMXBean old) {
        var usage = old.getUsage();
        old.setUsageThreshold(threshold(usage.getUsed(), usage.getMax()));
    }

    /**
     * Returns 0, which is no threshold, if the JVM would collect first or the pause is too long.
     */
    static long threshold(long liveBytes, long maxBytes) {
        long next = liveBytes + Math.max(liveBytes / 4, MIN_GROWTH_BYTES);
        return next < Math.min(maxBytes, HeapShrinkPolicy.MAX_HEAP_BYTES) ? next : 0;
    }
}
