package dev.kaptan.agent.volume;

import dev.kaptan.agent.image.ImagePullException;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.Image;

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
import java.nio.file.StandardCopyOption;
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
 * Images whose files Pods see as volumes (KEP-4639). An image is unpacked once for all Pods of the
 * node, which cannot change it, and is removed after the last of them. Which image a volume shows
 * is settled for the life of its Pod; a note in the Pod's directory tells it.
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
    private final LongPredicate hasRoom;
    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    /**
     * @param unpacked holds a directory for each image
     * @param hasRoom whether so many more bytes fit on that disk with no Pod having to go
     */
    public ImageVolumeStore(
            ContainerRuntime runtime,
            ImagePuller images,
            PodDirectories directories,
            Path unpacked,
            LongPredicate hasRoom) {
        this.runtime = runtime;
        this.images = images;
        this.directories = directories;
        this.unpacked = unpacked;
        this.hasRoom = hasRoom;
    }

    /** The volumes of this type that a container mounts. */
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
     * Brings the image and unpacks it, unless that was done for this Pod.
     * @param events told of {@code Pulling} and {@code Pulled}: reason and message
     * @throws ImagePullException with the waiting reason, if there is no such image or no room for it
     */
    public void ensure(Pod pod, Volume volume, BiConsumer<String, String> events) {
        var note = note(pod, volume);
        if (isThere(note)) {
            return;
        }
        var source = volume.getImage();
        var reference = source.getReference() == null ? "" : source.getReference();
        var image = images.ensure(pod, reference, source.getPullPolicy(), events);
        try {
            unpack(image, note);
        } catch (IOException | RuntimeException e) { // names in layers may be no paths
            throw ImagePullException.of(
                    "ErrImagePull", "the image cannot be unpacked: " + FailureMessage.of(e));
        }
    }

    private boolean isThere(Path note) {
        try {
            // After a power cut or on a full disk it may be empty, which would lead to all images.
            var name = Files.exists(note) ? Files.readString(note) : "";
            return !name.isEmpty() && Files.isDirectory(unpacked.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path note(Pod pod, Volume volume) {
        return directories.volume(PodAccessors.uid(pod), TYPE, volume.getName());
    }

    /** Where an image lies that {@link #ensure} has brought. */
    Path path(Pod pod, Volume volume) throws IOException {
        return unpacked.resolve(Files.readString(note(pod, volume)));
    }

    private void unpack(Image image, Path note) throws IOException {
        var name = image.id().replace(ALGORITHM, "");
        var lock = locks.computeIfAbsent(name, id -> new ReentrantLock());
        lock.lock();
        try {
            Files.createDirectories(note.getParent());
            Files.writeString(note, name);
            if (!Files.isDirectory(unpacked.resolve(name))) {
                unpackAnew(image, name);
            }
        } finally {
            lock.unlock();
        }
    }

    private void unpackAnew(Image image, String name) throws IOException {
        // The engine may hand over the whole image before its first layer can be unpacked.
        requireRoom(2 * image.sizeBytes());
        Files.createDirectories(unpacked);
        AtomicWriter.setMode(unpacked, 0700);
        var unfinished = UNFINISHED + name;
        SafeTreeRemover.remove(unpacked, unfinished);
        var root = Files.createDirectories(unpacked.resolve(unfinished).resolve("root"));
        AtomicWriter.setMode(root, 0755);
        var work = Files.createDirectory(unpacked.resolve(unfinished).resolve("work"));
        try {
            var writer = new LayerUnpacker(root, () -> requireRoom(0));
            runtime.readLayers(image.id(), work, writer::write);
            Files.move(root, unpacked.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            SafeTreeRemover.remove(unpacked, unfinished);
        }
    }

    private void requireRoom(long bytes) throws IOException {
        if (!hasRoom.test(bytes)) {
            throw new IOException(
                    "no space left for it: the node needs the rest of its disk for its Pods");
        }
    }

    /** Removes the images that no Pod has left. One that stays holds up nobody. */
    void removeUnused() {
        if (!Files.isDirectory(unpacked)) {
            return;
        }
        try (var all = Files.newDirectoryStream(unpacked)) {
            for (var each : all) {
                removeUnused(each.getFileName().toString());
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.warn("an unused image volume stays below {}: {}", unpacked, FailureMessage.of(e));
        }
    }

    /** One that is being unpacked, or was just now, has a Pod. */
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

    /** By another name first: what a crash leaves of an image must not pass for all of it. */
    private void remove(String name, String unfinished) throws IOException {
        SafeTreeRemover.remove(unpacked, unfinished);
        var image = unpacked.resolve(name);
        if (Files.exists(image)) {
            Files.move(image, unpacked.resolve(unfinished), StandardCopyOption.ATOMIC_MOVE);
            SafeTreeRemover.remove(unpacked, unfinished);
        }
    }

    /** Ids of the images that Pods have as volumes, which must stay for their containers. */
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
                var notes = pod.resolve("volumes").resolve(TYPE);
                if (Files.isDirectory(notes)) {
                    addNames(notes, names);
                }
            }
        }
        return names;
    }

    private static void addNames(Path notes, Set<String> names) throws IOException {
        try (var all = Files.newDirectoryStream(notes)) {
            for (var note : all) {
                names.add(Files.readString(note));
            }
        } catch (NoSuchFileException ended) {
            // the Pod is being removed
        }
    }
}
