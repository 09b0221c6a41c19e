package dev.kaptan.service;

import com.sun.management.HotSpotDiagnosticMXBean;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.function.LongSupplier;

import javax.management.NotificationEmitter;

/**
 * Collects the heap whenever its old generation has grown by a quarter. The serial collector would
 * let garbage fill it up to the heap's limit, all of which becomes resident (ADR 136). A collection
 * stops every request, so a busy service skips some.
 */
final class OldGenerationLimiter {
    private static final long MIN_GROWTH_BYTES = 8L << 20;

    /** How many times the length of a collection must pass before the next. */
    private static final int PAUSE_FACTOR = 50;

    private final Runnable collect;
    private final LongSupplier nanoClock;
    private long allowedAt;

    OldGenerationLimiter(Runnable collect, LongSupplier nanoClock) {
        this.collect = collect;
        this.nanoClock = nanoClock;
        this.allowedAt = nanoClock.getAsLong();
    }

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
        var limiter = new OldGenerationLimiter(System::gc, System::nanoTime);
        ((NotificationEmitter) ManagementFactory.getMemoryMXBean())
                .addNotificationListener(
                        (exceeded, none) -> {
                            limiter.onGrowth();
                            setThreshold(old);
                        },
                        null,
                        null);
        setThreshold(old);
    }

    synchronized void onGrowth() {
        long begin = nanoClock.getAsLong();
        if (begin - allowedAt >= 0) {
            collect.run();
            allowedAt = begin + PAUSE_FACTOR * (nanoClock.getAsLong() - begin);
        }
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
