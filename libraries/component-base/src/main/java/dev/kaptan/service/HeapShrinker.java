package dev.kaptan.service;

import com.sun.management.OperatingSystemMXBean;

import dev.kaptan.service.HeapShrinkPolicy.UsageSample;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Returns unused heap memory to the operating system. Checks at least once a minute until closed.
 */
public final class HeapShrinker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeapShrinker.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration CONCURRENT_GC_TIME = Duration.ofSeconds(10);

    /**
     * The checks of the first minute are closer together, because many clusters live for minutes.
     */
    private static final int EARLY_CHECKS = 4;

    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final Thread thread;

    private HeapShrinker(HeapShrinkPolicy initial) {
        thread =
                BlockingIoThreads.builder()
                        .name("heap-shrinker")
                        .start(() -> checkPeriodically(initial));
    }

    /** Starts a shrinker that also keeps the heap of a busy process small. */
    public static HeapShrinker start() {
        if (!NativeImage.ACTIVE) {
            OldGenerationLimiter.install();
        }
        return new HeapShrinker(HeapShrinkPolicy.initial());
    }

    /**
     * Starts a shrinker that runs a GC regardless of heap size. Use it only if no other process
     * could mistake a long GC pause for a failure.
     */
    public static HeapShrinker startWithoutPeers() {
        return new HeapShrinker(HeapShrinkPolicy.withoutPeers());
    }

    private void checkPeriodically(HeapShrinkPolicy initial) {
        try {
            var state = initial;
            for (long checks = 0; ; checks++) {
                Thread.sleep(CHECK_INTERVAL.dividedBy(checks < EARLY_CHECKS ? EARLY_CHECKS : 1));
                state = check(state);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private HeapShrinkPolicy check(HeapShrinkPolicy state) throws InterruptedException {
        var now = sample();
        if (!state.isDue(now)) {
            return state.afterSample(now);
        }
        IdleCollection.run(CONCURRENT_GC_TIME);
        var after = sample();
        LOG.debug("heap: {} -> {} bytes", now.committedBytes(), after.committedBytes());
        return state.afterCollection(now, after);
    }

    private UsageSample sample() {
        return new UsageSample(
                Runtime.getRuntime().totalMemory(), system.getProcessCpuTime(), System.nanoTime());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
