package dev.kaptan.agent.image;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.Image;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Removes images that no container uses, those first that were not used for longest. It only ever
 * removes what this agent pulled: an engine may be its user's own.
 */
public final class ImageGarbageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ImageGarbageCollector.class);

    private final ContainerRuntime runtime;
    private final PulledImages pulled;
    private final Duration minimumAge;
    private final Supplier<Set<String>> volumes;
    private final InstantSource clock;
    private final Map<String, ImageRecord> uses = new HashMap<>();

    private record ImageRecord(Instant seenFirst, Instant usedLast) {}

    /**
     * @param minimumAge how long an image stays after it was seen first, even if nothing uses it
     * @param volumes ids of images that Pods have as volumes
     */
    public ImageGarbageCollector(
            ContainerRuntime runtime,
            PulledImages pulled,
            Duration minimumAge,
            Supplier<Set<String>> volumes,
            InstantSource clock) {
        this.runtime = runtime;
        this.pulled = pulled;
        this.minimumAge = minimumAge;
        this.volumes = volumes;
        this.clock = clock;
    }

    /** Notes which images are in use now. */
    public synchronized void look() {
        look(runtime.images(), inUse());
    }

    private Set<String> inUse() {
        var inUse = new HashSet<>(runtime.imagesInUse());
        inUse.addAll(volumes.get());
        return inUse;
    }

    private void look(List<Image> images, Set<String> inUse) {
        var now = clock.instant();
        for (var image : images) {
            var before = uses.getOrDefault(image.id(), new ImageRecord(now, Instant.EPOCH));
            uses.put(
                    image.id(),
                    inUse.contains(image.id()) ? new ImageRecord(before.seenFirst(), now) : before);
        }
        uses.keySet().retainAll(images.stream().map(Image::id).collect(Collectors.toSet()));
    }

    /**
     * Removes images until enough is free.
     *
     * @param bytes to free; {@link Long#MAX_VALUE} for all that is possible
     * @return the bytes freed
     */
    public synchronized long free(long bytes) {
        var images = runtime.images();
        var inUse = inUse();
        look(images, inUse);
        long freed = 0;
        for (var image : removable(images, inUse)) {
            if (freed >= bytes) {
                break;
            }
            freed += remove(image);
        }
        return freed;
    }

    private List<Image> removable(List<Image> images, Set<String> inUse) {
        var latest = clock.instant().minus(minimumAge);
        return images.stream()
                .filter(image -> !inUse.contains(image.id()))
                .filter(image -> pulled.isOurs(image.id(), image.tags()))
                .filter(image -> !use(image).seenFirst().isAfter(latest))
                .sorted(
                        Comparator.comparing((Image image) -> use(image).usedLast())
                                .thenComparing(image -> use(image).seenFirst()))
                .toList();
    }

    private ImageRecord use(Image image) {
        return uses.getOrDefault(image.id(), new ImageRecord(Instant.MAX, Instant.MAX));
    }

    private long remove(Image image) {
        try {
            runtime.removeImage(image.id());
            pulled.removed(image.id());
            LOG.info("removed the unused image {}, {} bytes", image.tags(), image.sizeBytes());
            return image.sizeBytes();
        } catch (ContainerRuntimeException used) {
            LOG.debug("image {} stays: {}", image.id(), used.getMessage());
            return 0;
        }
    }
}
