package dev.kaptan.agent.eviction;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Eviction settings, named as in the kubelet.
 *
 * @param evictionHard thresholds that trigger immediate eviction, such as {@code
 *     memory.available<100Mi,nodefs.available<10%}; none if empty
 * @param evictionSoft thresholds that may be crossed for a grace period
 * @param evictionSoftGracePeriod that grace period
 * @param evictionMinimumReclaim the margin above a threshold that ends the pressure, such as {@code
 *     nodefs.available=500Mi}; zero for unlisted signals
 * @param evictionMaxPodGracePeriod the grace period of Pods evicted for a soft threshold
 * @param evictionPressureTransitionPeriod how long a Node condition persists after it was last
 *     observed
 */
public record EvictionSettings(
        String evictionHard,
        String evictionSoft,
        Duration evictionSoftGracePeriod,
        String evictionMinimumReclaim,
        Duration evictionMaxPodGracePeriod,
        Duration evictionPressureTransitionPeriod) {

    /**
     * Volume copies and image unpacking are aborted when free space is within this many bytes of an
     * eviction threshold.
     */
    private static final long COPY_HEADROOM_BYTES = 512L << 20;

    /** Validates the thresholds. */
    public EvictionSettings {
        EvictionThreshold.parse(evictionHard, Duration.ZERO);
        EvictionThreshold.parse(evictionSoft, evictionSoftGracePeriod);
        EvictionThreshold.parseReclaims(evictionMinimumReclaim);
    }

    /**
     * Returns whether the directory's free space is close to a nodefs or imagefs eviction
     * threshold.
     */
    public boolean isLowOnDisk(Path directory) {
        return isLowOnDisk(directory, 0);
    }

    /** Like {@link #isLowOnDisk(Path)}, after writing the given number of bytes. */
    public boolean isLowOnDisk(Path directory, long more) {
        var observation = SignalObserver.disk(directory);
        var soon =
                new SignalObservation(
                        observation.available() - COPY_HEADROOM_BYTES - more,
                        observation.capacity());
        return observation.capacity() > 0
                && thresholds().stream()
                        .anyMatch(each -> isDiskSpaceSignal(each.signal()) && each.isMet(soon));
    }

    /** Returns the hard threshold of available memory in bytes, or 0 if there is none. */
    public long hardMemoryThreshold(long capacity) {
        return EvictionThreshold.parse(evictionHard, Duration.ZERO).stream()
                .filter(each -> each.signal() == EvictionSignal.MEMORY)
                .mapToLong(each -> each.minAvailable().of(capacity))
                .max()
                .orElse(0);
    }

    private static boolean isDiskSpaceSignal(EvictionSignal signal) {
        return signal.isDiskSignal() && !signal.isCount();
    }

    List<EvictionThreshold> thresholds() {
        var reclaims = EvictionThreshold.parseReclaims(evictionMinimumReclaim);
        return Stream.concat(
                        EvictionThreshold.parse(evictionHard, Duration.ZERO).stream(),
                        EvictionThreshold.parse(evictionSoft, evictionSoftGracePeriod).stream())
                .map(threshold -> threshold.withMinReclaim(reclaims))
                .toList();
    }
}
