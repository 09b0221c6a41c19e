package dev.kaptan.runtime.cri.log;

import static java.util.Objects.requireNonNull;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.PodIdentity;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The kubelet's log layout: {@code NAMESPACE_NAME_UID/CONTAINER/ATTEMPT.log}, with rotated files
 * next to it.
 */
public final class LogFiles {

    private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);

    private final Path root;

    public LogFiles(Path root) {
        this.root = root;
    }

    public Path directory(PodIdentity pod) {
        return root.resolve(String.join("_", pod.namespace(), pod.name(), pod.uid()));
    }

    /** Returns the log path relative to the Pod's directory. */
    public static String path(String container, int attempt) {
        return container + "/" + attempt + ".log";
    }

    /** Creates the log's parent directories, which the engine does not create. */
    public static void createDirectories(Path log) {
        try {
            Files.createDirectories(directoryOf(log));
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE,
                    "cannot create the log directory: " + e.getMessage(),
                    e);
        }
    }

    private static Path directoryOf(Path file) {
        return requireNonNull(file.getParent(), "a log must be inside a Pod's directory");
    }

    /** Returns the active log files that exceed the given size. */
    List<Path> largerThan(long bytes) throws IOException {
        return find((file, is) -> is.size() > bytes && file.toString().endsWith(".log"));
    }

    /** Returns the log paths that were rotated away and that the engine has not recreated yet. */
    List<Path> missing() throws IOException {
        return find((file, is) -> file.toString().contains(".log.")).stream()
                .map(file -> file.toString().replaceFirst("\\.log\\.[^/]*$", ".log"))
                .distinct()
                .map(Path::of)
                .filter(log -> !Files.exists(log))
                .toList();
    }

    private List<Path> find(BiPredicate<Path, BasicFileAttributes> which) throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> files = Files.find(root, 3, which)) {
            return files.toList();
        } catch (UncheckedIOException e) { // a directory was removed in the meantime
            throw e.getCause();
        }
    }

    /** Returns a log's files, oldest first; the engine writes to the last. */
    static List<Path> parts(Path log) throws IOException {
        var parts = new ArrayList<>(rotated(log));
        if (Files.exists(log)) {
            parts.add(log);
        }
        return parts;
    }

    /** Returns the rotated files, oldest first; their names end with a timestamp. */
    static List<Path> rotated(Path log) throws IOException {
        var rotated = new ArrayList<Path>();
        try (var files = Files.newDirectoryStream(directoryOf(log), log.getFileName() + ".*")) {
            files.forEach(rotated::add);
        } catch (NoSuchFileException e) {
            return List.of();
        }
        rotated.sort(null);
        return rotated;
    }

    /** Removes a log with its rotated files, and any directories that become empty. */
    public static void remove(Path log) {
        try {
            for (Path part : parts(log)) {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            LOG.warn("Failed to remove the log {}: {}", log, e.toString());
        }
        removeDirectories(log);
    }

    /**
     * Removes the directories that {@link #createDirectories} created for a log, if they are empty.
     */
    public static void removeDirectories(Path log) {
        try {
            Files.delete(directoryOf(log));
            Files.delete(directoryOf(directoryOf(log)));
        } catch (NoSuchFileException | DirectoryNotEmptyException e) {
            return; // other logs remain in the directory
        } catch (IOException e) {
            LOG.warn("Failed to remove the directory of {}: {}", log, e.toString());
        }
    }
}
