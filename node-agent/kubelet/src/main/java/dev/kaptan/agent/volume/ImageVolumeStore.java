package dev.kaptan.agent.volume;

import dev.kaptan.agent.image.ImagePullException;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.linux.NativeFileDescriptor;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.Image;
import dev.kaptan.service.DurableFiles;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Provides images as volumes (KEP-4639). Each image is unpacked once, shared read-only by all Pods
 * of the node, and removed when no Pod uses it. A marker file in the Pod's directory pins each
 * volume to one image for the life of the Pod.
 */
public final class ImageVolumeStore {
    private static final Logger LOG = LoggerFactory.getLogger(ImageVolumeStore.class);

    static final String TYPE = "kubernetes.io~image";

    private static final String ALGORITHM = "sha256:";
    private static final String UNFINISHED = ".unfinished-";

    private final ContainerRuntime runtime;
    private final ImagePuller images;
    private final PodDirectories directories;
    private final Path unpacked;
    private final LongPredicate hasFreeSpace;
    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    /**
     * @param unpacked the parent directory of the unpacked images
     * @param hasFreeSpace tests whether a number of bytes can be written without causing evictions
     */
    public ImageVolumeStore(
            ContainerRuntime runtime,
            ImagePuller images,
            PodDirectories directories,
            Path unpacked,
            LongPredicate hasFreeSpace) {
        this.runtime = runtime;
        this.images = images;
        this.directories = directories;
        this.unpacked = unpacked;
        this.hasFreeSpace = hasFreeSpace;
    }

    /** Returns the image volumes that a container mounts. */
    public static List<Volume> of(Pod pod, PodContainer container) {
        var mounted =
                container.spec().getVolumeMounts().stream()
                        .map(VolumeMount::getName)
                        .collect(Collectors.toSet());
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getImage() != null && mounted.contains(volume.getName()))
                .toList();
    }

    /**
     * Pulls and unpacks the image, unless that was already done for this Pod.
     *
     * @param events receives the reason and message of {@code Pulling} and {@code Pulled} events
     * @throws ImagePullException with the waiting reason, if the image is unavailable or does not
     *     fit
     */
    public void ensure(Pod pod, Volume volume, BiConsumer<String, String> events) {
        var marker = markerFile(pod, volume);
        if (isUnpacked(marker)) {
            return;
        }
        var source = volume.getImage();
        var reference = source.getReference() == null ? "" : source.getReference();
        var image = images.ensure(pod, reference, source.getPullPolicy(), events);
        try {
            unpack(image, marker);
        } catch (IOException | RuntimeException e) { // entry names in layers may be invalid paths
            throw ImagePullException.of(
                    "ErrImagePull", "the image cannot be unpacked: " + FailureMessage.of(e));
        }
    }

    private boolean isUnpacked(Path marker) {
        try {
            // A power failure or full disk can leave the marker empty. Treat that as missing: an
            // empty name would resolve to the directory of all images.
            var name = Files.exists(marker) ? Files.readString(marker) : "";
            return !name.isEmpty() && Files.isDirectory(unpacked.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path markerFile(Pod pod, Volume volume) {
        return directories.volume(PodAccessors.uid(pod), TYPE, volume.getName());
    }

    /** Returns the directory of an image that {@link #ensure} has unpacked. */
    Path path(Pod pod, Volume volume) throws IOException {
        return unpacked.resolve(Files.readString(markerFile(pod, volume)));
    }

    private void unpack(Image image, Path marker) throws IOException {
        var name = image.id().replace(ALGORITHM, "");
        var lock = locks.computeIfAbsent(name, id -> new ReentrantLock());
        lock.lock();
        try {
            DurableFiles.write(marker, name);
            if (!Files.isDirectory(unpacked.resolve(name))) {
                unpackLayers(image, name);
            }
        } finally {
            lock.unlock();
        }
    }

    private void unpackLayers(Image image, String name) throws IOException {
        // Requires twice the image size, because the engine may export the whole image before it is
        // unpacked.
        requireFreeSpace(2 * image.sizeBytes());
        Files.createDirectories(unpacked);
        AtomicWriter.setMode(unpacked, 0700);
        var unfinished = UNFINISHED + name;
        SafeTreeRemover.remove(unpacked, unfinished);
        var root = Files.createDirectories(unpacked.resolve(unfinished).resolve("root"));
        AtomicWriter.setMode(root, 0755);
        var work = Files.createDirectory(unpacked.resolve(unfinished).resolve("work"));
        try {
            var writer = new LayerUnpacker(root, () -> requireFreeSpace(0));
            runtime.readLayers(image.id(), work, writer::write);
            try (var directory = NativeFileDescriptor.read(unpacked)) {
                directory.sync(); // faster than a sync of each of the image's files
            }
            DurableFiles.rename(root, unpacked.resolve(name));
        } finally {
            SafeTreeRemover.remove(unpacked, unfinished);
        }
    }

    private void requireFreeSpace(long bytes) throws IOException {
        if (!hasFreeSpace.test(bytes)) {
            throw new IOException(
                    "no space left for it: the node needs the rest of its disk for its Pods");
        }
    }

    /** Removes the images that no Pod uses. A failure is only logged. */
    void removeUnused() {
        if (!Files.isDirectory(unpacked)) {
            return;
        }
        try (var all = Files.newDirectoryStream(unpacked)) {
            for (var each : all) {
                removeUnused(each.getFileName().toString());
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.warn(
                    "Failed to remove an unused image volume in {}: {}",
                    unpacked,
                    FailureMessage.of(e));
        }
    }

    /** Removes the image unless a Pod uses it or it is being unpacked. */
    private void removeUnused(String name) throws IOException {
        var id = name.replace(UNFINISHED, "");
        var lock = locks.computeIfAbsent(id, any -> new ReentrantLock());
        if (!lock.tryLock()) {
            return;
        }
        try {
            if (!names().contains(id)) {
                remove(name, UNFINISHED + id);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Removes an unpacked image. Renames it first, so that a crash cannot leave a partial image
     * that looks complete.
     */
    private void remove(String name, String unfinished) throws IOException {
        SafeTreeRemover.remove(unpacked, unfinished);
        var image = unpacked.resolve(name);
        if (Files.exists(image)) {
            DurableFiles.rename(image, unpacked.resolve(unfinished));
            SafeTreeRemover.remove(unpacked, unfinished);
        }
    }

    /**
     * Returns the IDs of the images that Pods use as volumes, which must not be garbage collected.
     */
    public Set<String> inUse() {
        try {
            return names().stream().map(ALGORITHM::concat).collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Set<String> names() throws IOException {
        var names = new HashSet<String>();
        if (!Files.isDirectory(unpacked) || !Files.isDirectory(directories.all())) {
            return names;
        }
        try (var pods = Files.newDirectoryStream(directories.all())) {
            for (var pod : pods) {
                var markers = pod.resolve("volumes").resolve(TYPE);
                if (Files.isDirectory(markers)) {
                    addNames(markers, names);
                }
            }
        }
        return names;
    }

    private static void addNames(Path markers, Set<String> names) throws IOException {
        try (var all = Files.newDirectoryStream(markers)) {
            for (var marker : all) {
                names.add(Files.readString(marker));
            }
        } catch (NoSuchFileException ended) {
            // The Pod's directory is being removed concurrently.
        }
    }
}
