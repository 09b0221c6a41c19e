package dev.kaptan.agent.eviction;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * When Pods must go, by the kubelet's settings of these names.
 *
 * @param evictionHard thresholds at which a Pod must go at once, such as {@code
 *     memory.available<100Mi,nodefs.available<10%}; none if empty
 * @param evictionSoft thresholds that may be met for a while
 * @param evictionSoftGracePeriod for how long
 * @param evictionMinimumReclaim how much more must be left before pressure counts as gone, such as
 *     {@code nodefs.available=500Mi}; nothing for the signals that are missing
 * @param evictionMaxPodGracePeriod for Pods that go because of a soft threshold
 * @param evictionPressureTransitionPeriod how long a condition of the Node stays after the last
 *     sign of it
 */
public record EvictionSettings(
        String evictionHard,
        String evictionSoft,
        Duration evictionSoftGracePeriod,
        String evictionMinimumReclaim,
        Duration evictionMaxPodGracePeriod,
        Duration evictionPressureTransitionPeriod) {

    /** Copies end that much earlier than Pods must go. */
    private static final long SPARE = 512L << 20;

    /** Checks the thresholds. */
    public EvictionSettings {
        EvictionThreshold.parse(evictionHard, Duration.ZERO);
        EvictionThreshold.parse(evictionSoft, evictionSoftGracePeriod);
        EvictionThreshold.parseReclaims(evictionMinimumReclaim);
    }

    /** Whether Pods must soon go for want of that disk, which may hold the images, too. */
    public boolean isShortOfDisk(Path directory) {
        return isShortOfDisk(directory, 0);
    }

    /** As {@link #isShortOfDisk(Path)}, once so many more bytes lie there. */
    public boolean isShortOfDisk(Path directory, long more) {
        var room = SignalObserver.disk(directory);
        var soon = new SignalObservation(room.available() - SPARE - more, room.capacity());
        return room.capacity() > 0
                && thresholds().stream()
                        .anyMatch(each -> isOfBytes(each.signal()) && each.isMet(soon));
    }

    private static boolean isOfBytes(EvictionSignal signal) {
        return signal.isOfDisk() && !signal.counts();
    }

    List<EvictionThreshold> thresholds() {
        var reclaims = EvictionThreshold.parseReclaims(evictionMinimumReclaim);
        return Stream.concat(
                        EvictionThreshold.parse(evictionHard, Duration.ZERO).stream(),
                        EvictionThreshold.parse(evictionSoft, evictionSoftGracePeriod).stream())
                .map(threshold -> threshold.reclaiming(reclaims))
                .toList();
    }
}
