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

/** Removes the unused images that {@link ImageOwnership} allows, least recently used first. */
public final class ImageGarbageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ImageGarbageCollector.class);

    private final ContainerRuntime runtime;
    private final ImageOwnership ownership;
    private final Duration minimumAge;
    private final Supplier<Set<String>> volumes;
    private final InstantSource clock;
    private final Map<String, ImageRecord> records = new HashMap<>();

    private record ImageRecord(Instant firstDetected, Instant lastUsed) {}

    /**
     * @param minimumAge how long an unused image is kept after it was first detected
     * @param volumes IDs of the images that Pods mount as volumes
     */
    public ImageGarbageCollector(
            ContainerRuntime runtime,
            ImageOwnership ownership,
            Duration minimumAge,
            Supplier<Set<String>> volumes,
            InstantSource clock) {
        this.runtime = runtime;
        this.ownership = ownership;
        this.minimumAge = minimumAge;
        this.volumes = volumes;
        this.clock = clock;
    }

    /** Records which images are currently in use. */
    public synchronized void detectImages() {
        detectImages(runtime.images(), inUse());
    }

    private Set<String> inUse() {
        var inUse = new HashSet<>(runtime.imagesInUse());
        inUse.addAll(volumes.get());
        return inUse;
    }

    private void detectImages(List<Image> images, Set<String> inUse) {
        var now = clock.instant();
        for (var image : images) {
            var before = records.getOrDefault(image.id(), new ImageRecord(now, Instant.EPOCH));
            records.put(
                    image.id(),
                    inUse.contains(image.id())
                            ? new ImageRecord(before.firstDetected(), now)
                            : before);
        }
        var gone = new HashSet<>(records.keySet());
        images.forEach(image -> gone.remove(image.id()));
        records.keySet().removeAll(gone);
        gone.forEach(ownership::recordRemoval); // if such an image returns, it is the user's
    }

    /**
     * Removes images until enough space is freed.
     *
     * @param bytes the amount to free; {@link Long#MAX_VALUE} for as much as possible
     * @return the bytes freed
     */
    public synchronized long free(long bytes) {
        var images = runtime.images();
        var inUse = inUse();
        detectImages(images, inUse);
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
                .filter(ownership::isCollectable)
                .filter(image -> !recordOf(image).firstDetected().isAfter(latest))
                .sorted(
                        Comparator.comparing((Image image) -> recordOf(image).lastUsed())
                                .thenComparing(image -> recordOf(image).firstDetected()))
                .toList();
    }

    private ImageRecord recordOf(Image image) {
        return records.getOrDefault(image.id(), new ImageRecord(Instant.MAX, Instant.MAX));
    }

    private long remove(Image image) {
        try {
            runtime.removeImage(image.id());
            ownership.recordRemoval(image.id());
            LOG.info("removed the unused image {}, {} bytes", image.tags(), image.sizeBytes());
            return image.sizeBytes();
        } catch (ContainerRuntimeException used) {
            LOG.debug("image {} stays: {}", image.id(), used.getMessage());
            return 0;
        }
    }
}
