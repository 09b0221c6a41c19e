package dev.kaptan.service;

import dev.kaptan.service.HeapShrinkPolicy.UsageSample;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import com.sun.management.OperatingSystemMXBean;


import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Looks once a minute whether heap can be given back, until it is closed or the process ends. */
public final class HeapShrinker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeapShrinker.class);
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final Thread thread;

    private HeapShrinker(HeapShrinkPolicy initial) {
        thread = BlockingIoThreads.builder().name("heap-keeper").start(() -> keep(initial));
    }

    public static HeapShrinker start() {
        return new HeapShrinker(HeapShrinkPolicy.initial());
    }

    /** For a process whose pauses no peer notices: returns memory from a heap of any size. */
    public static HeapShrinker startWithoutPeers() {
        return new HeapShrinker(HeapShrinkPolicy.withoutPeers());
    }

    private void keep(HeapShrinkPolicy initial) {
        try {
            for (var state = initial; ; state = check(state)) {
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private HeapShrinkPolicy check(HeapShrinkPolicy state) {
        var now = sample();
        if (!state.due(now)) {
            return state.seen(now);
        }
        System.gc(); // nobody waits: see HeapShrinkPolicy
        var after = sample();
        LOG.debug("heap: {} -> {} bytes", now.committedBytes(), after.committedBytes());
        return state.returned(now, after);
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
