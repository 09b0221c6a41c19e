package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.docker.OuterEngine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Copies images from the Docker engine around a node container into the embedded engine.
 *
 * <p>The two engines may give one image different IDs. Each import therefore leaves a record, named
 * after Docker's ID, that holds the embedded engine's. Thread-safe.
 */
public final class LocalImageImporter {

    private static final String ARCHITECTURE =
            GoArchitectures.architecture(System.getProperty("os.arch"));

    /** How long the CRI may take to notice an import. */
    private static final Duration VISIBLE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * One lock for each image reference, for the nodes of this process. A file lock excludes the
     * others.
     */
    private static final Map<String, ReentrantLock> IMPORTS = new ConcurrentHashMap<>();

    private final OuterEngine docker;
    private final ContainerRuntime runtime;
    private final EngineDirectoryLayout files;
    private final Path records;

    /**
     * @param runtime a client of the embedded engine
     * @param directory the directory of that engine
     */
    public LocalImageImporter(OuterEngine docker, ContainerRuntime runtime, Path directory) {
        this.docker = docker;
        this.runtime = runtime;
        this.files = new EngineDirectoryLayout(directory);
        this.records = directory.resolve("imported");
    }

    /**
     * Makes a tag name the same image as in Docker, if Docker has that tag.
     *
     * @param onImport runs before an image is copied
     * @return why an image that Docker may have was not used, or null
     * @throws ContainerRuntimeException if the copy fails
     */
    public @Nullable String sync(String reference, Runnable onImport) {
        if (reference.contains("@")) {
            return null; // Docker does not export the digests of an image
        }
        OuterEngine.LocalImage source;
        try {
            source = docker.image(reference);
        } catch (ContainerRuntimeException e) {
            return "Docker's images are unavailable: " + e.getMessage();
        }
        if (source == null) {
            return null;
        }
        if (!source.architecture().equals(ARCHITECTURE)) {
            return "Docker's image is for %s, and this node needs %2$s: build it with --platform linux/%2$s"
                    .formatted(source.architecture(), ARCHITECTURE);
        }
        var lock = IMPORTS.computeIfAbsent(reference, any -> new ReentrantLock());
        lock.lock();
        try (var others =
                DirectoryLock.acquire(
                        files.directory()
                                .resolve("importing/%08x".formatted(reference.hashCode())))) {
            importIfChanged(reference, records.resolve(source.id().replace(':', '-')), onImport);
            return null;
        } catch (IOException e) {
            throw failure(reference, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(reference, "interrupted");
        } finally {
            lock.unlock();
        }
    }

    private void importIfChanged(String reference, Path record, Runnable onImport)
            throws IOException, InterruptedException {
        if (Files.exists(record) && names(reference, Files.readString(record))) {
            return;
        }
        onImport.run();
        removeReplacedImages();
        var importer = new ImageArchiveImporter(files.directory());
        var copied = importer.fromDocker(docker, reference, importer::copy);
        // Podman finds its image localhost/app for the name app, and exports it so.
        if (!copied.firstTag().isEmpty()) {
            importer.rename(
                    ImageReference.qualified(copied.firstTag()),
                    List.of(ImageReference.qualified(ImageReference.withTag(reference))));
        }
        var id = copied.firstId();
        var deadline = Deadline.in(VISIBLE_TIMEOUT);
        while (!names(reference, id)) {
            if (!deadline.pause(Duration.ofMillis(20))) {
                throw failure(reference, "containerd does not list it");
            }
        }
        Files.createDirectories(records);
        Files.writeString(record, id);
    }

    private boolean names(String reference, String id) {
        var present = runtime.image(reference);
        return present != null && present.id().equals(id);
    }

    /** Removes the images that earlier imports left without a tag, once no container uses them. */
    private void removeReplacedImages() throws IOException {
        if (!Files.exists(records)) {
            return;
        }
        var inUse = runtime.imagesInUse();
        try (var all = Files.list(records)) {
            for (var record : all.toList()) {
                removeIfReplaced(record, inUse);
            }
        }
    }

    private void removeIfReplaced(Path record, Set<String> inUse) {
        try {
            var id = Files.readString(record);
            var image = id.isEmpty() ? null : runtime.image(id);
            if (image != null && (!image.tags().isEmpty() || inUse.contains(id))) {
                return;
            }
            if (image != null) {
                runtime.removeImage(id);
            }
            Files.delete(record);
        } catch (IOException | ContainerRuntimeException concurrentChange) {
            // The next import tries again.
        }
    }

    private static ContainerRuntimeException failure(String reference, String reason) {
        return ContainerRuntimeException.of(
                Kind.IMAGE_PULL,
                "cannot copy the image %s from Docker: %s".formatted(reference, reason));
    }
}
