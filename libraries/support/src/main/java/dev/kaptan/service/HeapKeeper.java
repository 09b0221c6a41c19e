package dev.kaptan.service;

import com.sun.management.OperatingSystemMXBean;

import dev.kaptan.service.HeapReturn.Sample;
import dev.kaptan.service.concurrent.WaitingThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Looks once a minute whether heap can be given back, until it is closed or the process ends. */
public final class HeapKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeapKeeper.class);
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final Thread thread;

    private HeapKeeper(HeapReturn initial) {
        thread = WaitingThreads.builder().name("heap-keeper").start(() -> keep(initial));
    }

    public static HeapKeeper start() {
        return new HeapKeeper(HeapReturn.initial());
    }

    /** For a process whose pauses no peer notices: returns memory from a heap of any size. */
    public static HeapKeeper startWithoutPeers() {
        return new HeapKeeper(HeapReturn.withoutPeers());
    }

    private void keep(HeapReturn initial) {
        try {
            for (var state = initial; ; state = check(state)) {
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private HeapReturn check(HeapReturn state) {
        var now = sample();
        if (!state.due(now)) {
            return state.seen(now);
        }
        System.gc(); // nobody waits: see HeapReturn
        var after = sample();
        LOG.debug("heap: {} -> {} bytes", now.committedBytes(), after.committedBytes());
        return state.returned(now, after);
    }

    private Sample sample() {
        return new Sample(
                Runtime.getRuntime().totalMemory(), system.getProcessCpuTime(), System.nanoTime());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
