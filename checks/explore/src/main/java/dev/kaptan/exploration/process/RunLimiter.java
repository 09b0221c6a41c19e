package dev.kaptan.exploration.process;

import com.sun.management.OperatingSystemMXBean;

import dev.kaptan.service.MonotonicClock;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.DoubleSupplier;

/**
 * Lets further runs start while the CPUs have time to spare. Most runs wait for the operator's
 * timers, but some operators compute all the time, and would then only delay each other.
 * Thread-safe.
 */
final class RunLimiter {
    /** Long enough for a run that has started to show in the load. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);

    private static final double BUSY = 0.8;

    private final int guaranteed;
    private final DoubleSupplier load;
    private final InstantSource clock;
    private Instant sampledAt;
    private int running;

    /**
     * @param guaranteed so many runs never wait
     * @param load returns the busy share of all CPUs since its previous call; negative if unknown
     */
    RunLimiter(int guaranteed, DoubleSupplier load, InstantSource clock) {
        this.guaranteed = guaranteed;
        this.load = load;
        this.clock = clock;
        sampledAt = clock.instant();
    }

    static RunLimiter ofThisHost() {
        return new RunLimiter(
                2 * Runtime.getRuntime().availableProcessors(),
                () ->
                        ManagementFactory.getOperatingSystemMXBean()
                                        instanceof OperatingSystemMXBean system
                                ? system.getCpuLoad()
                                : -1,
                new MonotonicClock());
    }

    /** Waits until a run may start. It must end with {@link #release}. */
    synchronized void acquire() throws InterruptedException {
        while (!tryAcquire()) {
            wait(SAMPLE_INTERVAL.toMillis());
        }
    }

    synchronized boolean tryAcquire() {
        if (running >= guaranteed && !hasTimeToSpare()) {
            return false;
        }
        running++;
        return true;
    }

    private boolean hasTimeToSpare() {
        var now = clock.instant();
        if (now.isBefore(sampledAt.plus(SAMPLE_INTERVAL))) {
            return false;
        }
        sampledAt = now;
        double share = load.getAsDouble();
        return share >= 0 && share < BUSY;
    }

    synchronized void release() {
        running--;
        notifyAll();
    }
}
