package dev.kaptan.agent.eviction;

import dev.kaptan.agent.image.ImageGarbageCollector;

import java.util.List;
import java.util.function.BiConsumer;

/** Frees space on the image file system, like the kubelet's image garbage collection. */
public final class ImageGcManager {
    private static final int HEADROOM_FACTOR = 3;

    private final ImageGarbageCollector images;
    private final SignalObserver observer;
    private final int highPercent;
    private final int lowPercent;
    private final BiConsumer<String, String> events;

    /**
     * @param highPercent disk usage at which unused images are removed; 100 to remove them only
     *     shortly before an eviction
     * @param lowPercent disk usage down to which they are removed
     * @param events receives the reason and message of node warnings
     */
    public ImageGcManager(
            ImageGarbageCollector images,
            SignalObserver observer,
            int highPercent,
            int lowPercent,
            BiConsumer<String, String> events) {
        this.images = images;
        this.observer = observer;
        this.highPercent = highPercent;
        this.lowPercent = lowPercent;
        this.events = events;
    }

    /**
     * Records which images are in use, and removes others if the disk is too full.
     *
     * @param thresholds without a high threshold of its own, collection keeps a multiple of the
     *     eviction threshold free, because a node under disk pressure accepts no Pods for minutes
     */
    void garbageCollect(List<EvictionThreshold> thresholds) {
        images.detectImages();
        var observation = observer.imageFs();
        if (highPercent >= 100) {
            long missing = headroom(thresholds, observation.capacity()) - observation.available();
            if (missing > 0) {
                images.free(missing);
            }
            return;
        }
        long used = 100 - observation.available() * 100 / Math.max(1, observation.capacity());
        if (used < highPercent) {
            return;
        }
        long desired = observation.capacity() / 100 * (100 - lowPercent) - observation.available();
        long freed = images.free(desired);
        if (freed < desired) {
            events.accept(
                    "FreeDiskSpaceFailed",
                    ("Insufficient free disk space on the node's image filesystem (%d%% of %s"
                         + " used). Failed to free sufficient space by deleting unused images"
                         + " (freed %d bytes). Investigate disk usage, as it could be used by"
                         + " active images, logs, volumes, or other data.")
                            .formatted(
                                    used,
                                    EvictionMessages.humanReadable(observation.capacity()),
                                    freed));
        }
    }

    private static long headroom(List<EvictionThreshold> thresholds, long capacity) {
        return thresholds.stream()
                .filter(threshold -> threshold.signal() == EvictionSignal.IMAGE_DISK)
                .mapToLong(threshold -> HEADROOM_FACTOR * threshold.minAvailable().of(capacity))
                .max()
                .orElse(0);
    }

    /** Removes all unused images that may be removed. Returns whether any space was freed. */
    boolean deleteUnusedImages() {
        return images.free(Long.MAX_VALUE) > 0;
    }

    void recordThresholdMet(String resource) {
        events.accept("EvictionThresholdMet", "Attempting to reclaim " + resource);
    }
}
