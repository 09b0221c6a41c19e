package dev.kaptan.agent.eviction;

import dev.kaptan.agent.image.ImageGarbageCollector;

import java.util.function.BiConsumer;

/** Keeps room on the disk of the images, as the kubelet's image garbage collection does. */
public final class ImageGcManager {
    private final ImageGarbageCollector images;
    private final SignalObserver rooms;
    private final int highPercent;
    private final int lowPercent;
    private final BiConsumer<String, String> events;

    /**
     * @param highPercent of the disk in use, from which on unused images are removed; 100 for never
     * @param lowPercent down to which they are
     * @param events told warnings about the node: reason and message
     */
    public ImageGcManager(
            ImageGarbageCollector images,
            SignalObserver rooms,
            int highPercent,
            int lowPercent,
            BiConsumer<String, String> events) {
        this.images = images;
        this.rooms = rooms;
        this.highPercent = highPercent;
        this.lowPercent = lowPercent;
        this.events = events;
    }

    /** Notes which images are used, and removes others if the disk is too full. */
    void keep() {
        images.look();
        if (highPercent >= 100) {
            return;
        }
        var room = rooms.ofImages();
        long used = 100 - room.available() * 100 / Math.max(1, room.capacity());
        if (used < highPercent) {
            return;
        }
        long wanted = room.capacity() / 100 * (100 - lowPercent) - room.available();
        long freed = images.free(wanted);
        if (freed < wanted) {
            events.accept(
                    "FreeDiskSpaceFailed",
                    ("Insufficient free disk space on the node's image filesystem (%d%% of %s"
                         + " used). Failed to free sufficient space by deleting unused images"
                         + " (freed %d bytes). Investigate disk usage, as it could be used by"
                         + " active images, logs, volumes, or other data.")
                            .formatted(used, EvictionMessages.human(room.capacity()), freed));
        }
    }

    /** Removes all images that can go, before a Pod has to. */
    boolean makeRoom() {
        return images.free(Long.MAX_VALUE) > 0;
    }

    void announce(String resource) {
        events.accept("EvictionThresholdMet", "Attempting to reclaim " + resource);
    }
}
