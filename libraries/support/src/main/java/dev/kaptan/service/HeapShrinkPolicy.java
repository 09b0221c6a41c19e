package dev.kaptan.service;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Decides when to return heap after a burst. The serial collector shrinks its heap only in full
 * collections, and an idle process never needs one.
 *
 * <p>A collection is due once the process is idle, again after {@link #LATER}, and then only if the
 * heap has grown. It takes a fifth of a second. A process with peers leaves a heap above {@link
 * #LARGEST_BYTES} alone: during a longer pause, they could consider it dead.
 */
final class HeapShrinkPolicy {

    /** Growth worth a collection. */
    static final long GROWTH_BYTES = 32L << 20;

    static final long LARGEST_BYTES = 768L << 20;

    /** The store keeps what a burst has overwritten for five to ten minutes. */
    static final Duration LATER = Duration.ofMinutes(12);

    /** Quiet is less than a twentieth of a core; at rest it is about a hundredth. */
    private static final int QUIET_FRACTION = 20;

    private final long largestBytes;
    private final long bytesAtRest;
    private final @Nullable UsageSample last;

    /** On the clock of the samples; null if nothing is to follow. */
    private final @Nullable Long againAt;

    /**
     * What the process has at a moment.
     *
     * @param committedBytes of the heap
     * @param cpuNanos used since it started
     * @param nanos as {@link System#nanoTime}
     */
    record UsageSample(long committedBytes, long cpuNanos, long nanos) {}

    private HeapShrinkPolicy(
            long largestBytes, long bytesAtRest, @Nullable UsageSample last, @Nullable Long againAt) {
        this.largestBytes = largestBytes;
        this.bytesAtRest = bytesAtRest;
        this.last = last;
        this.againAt = againAt;
    }

    /** Nothing was seen yet; what the start has left behind counts as grown. */
    static HeapShrinkPolicy initial() {
        return new HeapShrinkPolicy(LARGEST_BYTES, 0, null, null);
    }

    /** As {@link #initial}, for a process whose pauses no peer notices. */
    static HeapShrinkPolicy withoutPeers() {
        return new HeapShrinkPolicy(Long.MAX_VALUE, 0, null, null);
    }

    /** Whether to collect now. */
    boolean due(UsageSample now) {
        return last != null
                && now.cpuNanos() - last.cpuNanos() < (now.nanos() - last.nanos()) / QUIET_FRACTION
                && now.committedBytes() <= largestBytes
                && (hasGrown(now) || againAt != null && now.nanos() - againAt >= 0);
    }

    /** After a look that found nothing due. */
    HeapShrinkPolicy seen(UsageSample now) {
        return new HeapShrinkPolicy(
                largestBytes, Math.min(bytesAtRest, now.committedBytes()), now, againAt);
    }

    /**
     * After a collection.
     *
     * @param before what was found due
     */
    HeapShrinkPolicy returned(UsageSample before, UsageSample after) {
        Long later = hasGrown(before) ? after.nanos() + LATER.toNanos() : null;
        return new HeapShrinkPolicy(largestBytes, after.committedBytes(), after, later);
    }

    private boolean hasGrown(UsageSample now) {
        return now.committedBytes() - bytesAtRest >= GROWTH_BYTES;
    }
}
