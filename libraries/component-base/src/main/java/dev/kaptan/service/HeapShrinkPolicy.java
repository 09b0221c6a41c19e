package dev.kaptan.service;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Decides when to shrink the heap after a load burst. The JVM shrinks the heap only after
 * collecting all of it, which an idle process never does.
 *
 * <p>A GC is due when the process becomes idle, again after {@link #FOLLOW_UP_DELAY}, and
 * afterwards only if the heap has grown. A GC takes about 200 ms. If other processes monitor this
 * one, the GC is skipped above {@link #MAX_HEAP_BYTES}, because a longer pause could look like a
 * failure.
 */
final class HeapShrinkPolicy {

    /** The minimum heap growth that justifies a GC. */
    static final long GROWTH_BYTES = 32L << 20;

    static final long MAX_HEAP_BYTES = 768L << 20;

    /**
     * The delay before the second GC. It exceeds the five to ten minutes for which the state store
     * retains overwritten values.
     */
    static final Duration FOLLOW_UP_DELAY = Duration.ofMinutes(12);

    /**
     * A process counts as idle below 1/20 of a CPU core. A process without load uses about 1/100.
     */
    private static final int IDLE_CPU_DIVISOR = 20;

    private final long maxHeapBytes;
    private final long idleBytes;
    private final @Nullable UsageSample last;

    /**
     * The {@link System#nanoTime} at which the follow-up GC is due, or null if none is scheduled.
     */
    private final @Nullable Long followUpAt;

    /**
     * The process's heap and CPU usage at one point in time.
     *
     * @param committedBytes the committed heap size
     * @param cpuNanos the CPU time used since startup
     * @param nanos the value of {@link System#nanoTime}
     */
    record UsageSample(long committedBytes, long cpuNanos, long nanos) {}

    private HeapShrinkPolicy(
            long maxHeapBytes,
            long idleBytes,
            @Nullable UsageSample last,
            @Nullable Long followUpAt) {
        this.maxHeapBytes = maxHeapBytes;
        this.idleBytes = idleBytes;
        this.last = last;
        this.followUpAt = followUpAt;
    }

    /**
     * Returns the state before the first sample. Heap allocated during startup counts as growth.
     */
    static HeapShrinkPolicy initial() {
        return new HeapShrinkPolicy(MAX_HEAP_BYTES, 0, null, null);
    }

    /**
     * Like {@link #initial}, without a heap size limit. For a process that no other process
     * monitors, so that long GC pauses are harmless.
     */
    static HeapShrinkPolicy withoutPeers() {
        return new HeapShrinkPolicy(Long.MAX_VALUE, 0, null, null);
    }

    /** Returns whether a GC is due now. */
    boolean isDue(UsageSample now) {
        return last != null
                && now.cpuNanos() - last.cpuNanos()
                        < (now.nanos() - last.nanos()) / IDLE_CPU_DIVISOR
                && now.committedBytes() <= maxHeapBytes
                && (hasGrown(now) || followUpAt != null && now.nanos() - followUpAt >= 0);
    }

    /** Returns the next state when a sample did not trigger a GC. */
    HeapShrinkPolicy afterSample(UsageSample now) {
        return new HeapShrinkPolicy(
                maxHeapBytes, Math.min(idleBytes, now.committedBytes()), now, followUpAt);
    }

    /**
     * Returns the state after a GC.
     *
     * @param before the sample that triggered the GC
     */
    HeapShrinkPolicy afterCollection(UsageSample before, UsageSample after) {
        Long later = hasGrown(before) ? after.nanos() + FOLLOW_UP_DELAY.toNanos() : null;
        return new HeapShrinkPolicy(maxHeapBytes, after.committedBytes(), after, later);
    }

    private boolean hasGrown(UsageSample now) {
        return now.committedBytes() - idleBytes >= GROWTH_BYTES;
    }
}
