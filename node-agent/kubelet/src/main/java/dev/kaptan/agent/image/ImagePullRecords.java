package dev.kaptan.agent.image;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.embedded.DirectoryLock;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Records which credentials pulled each image, so that only Pods with those credentials can use it
 * without pulling it again (KEP-2535, policy {@code NeverVerifyPreloadedImages}). An image without
 * a record was built or loaded locally, and every Pod may use it.
 *
 * <p>{@code pulled/ID} lists the image's accepted credentials (grants), one per line. {@code
 * pulling/} has an intent file for each pull whose record is not written yet. An intent file lists
 * the repository, then the IDs of the images that existed before the pull.
 *
 * <p>Agents that share a container engine must share the directory. Thread-safe; methods throw
 * {@link UncheckedIOException} if the directory cannot be used.
 */
public final class ImagePullRecords {
    private static final String ANONYMOUS = "anonymous";

    /** Prevents one agent from deleting a pull record that another agent has just written. */
    private static final ReentrantLock WRITING = new ReentrantLock();

    /** The intent files of this process's running pulls. Each name starts with the pid. */
    private static final Set<Path> RUNNING = ConcurrentHashMap.newKeySet();

    private final ContainerRuntime runtime;
    private final Path pulled;
    private final Path pulling;

    public ImagePullRecords(ContainerRuntime runtime, Path directory) {
        this.runtime = runtime;
        this.pulled = directory.resolve("pulled");
        this.pulling = directory.resolve("pulling");
    }

    /**
     * Returns whether a Pod may use an image that is on the node.
     *
     * @param credentials the Pod's credentials for the image; called only if the image is private
     */
    boolean allows(Image image, Supplier<List<PullCredential>> credentials) {
        try {
            recover();
            // Read the intent files first: a pull writes its record and then deletes its intent
            // file.
            boolean inFlight = false;
            for (var file : list(pulling)) {
                inFlight |= mayHavePulled(read(file), image);
            }
            if (!Files.exists(record(image.id()))) {
                return !inFlight;
            }
            var granted = read(record(image.id()));
            return granted.contains(ANONYMOUS)
                    || credentials.get().stream()
                            .anyMatch(each -> !Collections.disjoint(granted, grants(image, each)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Pulls an image and records the credential that the registry accepted.
     *
     * @param credential null for an anonymous pull
     * @param before the IDs of the images on the node
     * @throws ContainerRuntimeException if the pull fails
     */
    Image pull(ImageName name, @Nullable PullCredential credential, Set<String> before) {
        var intent = pulling.resolve(ProcessHandle.current().pid() + "_" + UUID.randomUUID());
        RUNNING.add(intent);
        try {
            recover();
            prune(before);
            DurableFiles.append(
                    intent, Stream.concat(Stream.of(name.repository()), before.stream()).toList());
            var image = attempt(name, credential, intent);
            if (!before.contains(image.id()) || Files.exists(record(image.id()))) {
                grant(
                        image,
                        credential == null || credential.secret() == null
                                ? List.of(ANONYMOUS)
                                : grants(image, credential));
            }
            Files.delete(intent);
            return image;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            RUNNING.remove(intent);
        }
    }

    /**
     * Pulls the image. On failure, removes the intent file immediately, so that it does not block
     * an image that the user then loads manually.
     */
    private Image attempt(ImageName name, @Nullable PullCredential credential, Path intent)
            throws IOException {
        try {
            return runtime.pullImage(
                    name.text(), credential == null ? null : credential.credentials());
        } catch (ContainerRuntimeException failure) {
            RUNNING.remove(intent);
            if (credential == null || credential.secret() == null) {
                // Any Pod may use what it has left, which cannot be told from a new local build.
                Files.deleteIfExists(intent);
            }
            recover();
            throw failure;
        }
    }

    /**
     * Cleans up after failed or interrupted pulls. Each image that they left gets an empty record,
     * which forces Pods to pull it again. Locally built images are skipped if their engine gives
     * them no digest.
     */
    private void recover() throws IOException {
        for (var file : list(pulling)) {
            var intent = isRunning(file) ? List.<String>of() : read(file);
            for (var image : intent.isEmpty() ? List.<Image>of() : runtime.images()) {
                if (!intent.contains(image.id()) && isIn(intent.getFirst(), image.digests())) {
                    grant(image, List.of());
                }
            }
            if (!intent.isEmpty()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /**
     * Returns whether the pull in this intent file may have fetched the image. A new image can
     * briefly have no tag or digest, so such an image always matches.
     */
    private static boolean mayHavePulled(List<String> intent, Image image) {
        var names = Stream.concat(image.tags().stream(), image.digests().stream()).toList();
        return !intent.isEmpty()
                && !intent.contains(image.id())
                && (names.isEmpty() || isIn(intent.getFirst(), names));
    }

    /** If a pid has been reused, Pods only pull the image again. */
    private static boolean isRunning(Path intent) {
        var pid = intent.getFileName().toString().replaceFirst("_.*", "");
        return RUNNING.contains(intent)
                || (pid.matches("\\d+")
                        && ProcessHandle.of(Long.parseLong(pid))
                                .filter(process -> !process.equals(ProcessHandle.current()))
                                .isPresent());
    }

    private DirectoryLock excludeOtherProcesses() throws IOException {
        try {
            return DirectoryLock.acquire(pulled.resolveSibling(""));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private static boolean isIn(String repository, List<String> references) {
        return references.stream()
                .anyMatch(each -> new ImageName(each).repository().equals(repository));
    }

    private void grant(Image image, List<String> grants) throws IOException {
        WRITING.lock();
        try (var others = excludeOtherProcesses()) {
            var file = record(image.id());
            if (!Files.exists(file) || !read(file).containsAll(grants)) {
                DurableFiles.append(file, grants);
            }
        } finally {
            WRITING.unlock();
        }
    }

    /** Removes the pull records of images that no longer exist. */
    private void prune(Set<String> present) throws IOException {
        WRITING.lock();
        try (var others = excludeOtherProcesses()) {
            for (var file : list(pulled)) {
                var id = file.getFileName().toString().replace('-', ':');
                if (!present.contains(id)
                        && id.matches("sha256:[0-9a-f]{64}")
                        && runtime.image(id) == null) {
                    Files.deleteIfExists(file);
                }
            }
        } finally {
            WRITING.unlock();
        }
    }

    /**
     * Returns the two record lines for a credential. One identifies its Secret and still matches
     * after a password rotation. The other is a hash of the login and matches any Secret with that
     * login.
     */
    private static List<String> grants(Image image, PullCredential credential) {
        var login = credential.credentials();
        var salted =
                String.join(
                        "\0",
                        image.id(),
                        login.serverAddress(),
                        login.username(),
                        login.password());
        return List.of("secret " + credential.secret(), "login " + Sha256.hex(salted));
    }

    private Path record(String imageId) {
        return pulled.resolve(imageId.replace(':', '-'));
    }

    private static List<String> read(Path file) throws IOException {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException removed) {
            return List.of();
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
