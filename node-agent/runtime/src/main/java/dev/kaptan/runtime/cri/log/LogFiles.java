package dev.kaptan.runtime.cri.log;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.PodIdentity;
import static java.util.Objects.requireNonNull;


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
 * Where logs are, as the kubelet lays them out: {@code NAMESPACE_NAME_UID/CONTAINER/ATTEMPT.log},
 * with rotated files beside it.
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

    /** Relative to the pod's directory. */
    public static String path(String container, int attempt) {
        return container + "/" + attempt + ".log";
    }

    /** The engine makes the file, but no directories. */
    public static void makeDirectories(Path log) {
        try {
            Files.createDirectories(directoryOf(log));
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE, "the log cannot be kept: " + e.getMessage(), e);
        }
    }

    private static Path directoryOf(Path file) {
        return requireNonNull(file.getParent(), "a log is in a directory of a pod's");
    }

    /** Those that the engine writes to and that have more bytes. */
    List<Path> largerThan(long bytes) throws IOException {
        return find((file, is) -> is.size() > bytes && file.toString().endsWith(".log"));
    }

    /** Those that were renamed, but that the engine has not opened anew. */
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
        } catch (UncheckedIOException e) { // a directory that was removed meanwhile
            throw e.getCause();
        }
    }

    /** A log's files, oldest first; the engine writes to the last. */
    static List<Path> parts(Path log) throws IOException {
        var parts = new ArrayList<>(rotated(log));
        if (Files.exists(log)) {
            parts.add(log);
        }
        return parts;
    }

    /** Oldest first, since their names end with the time. */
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

    /** Removes a log with what was rotated, and the directories that are empty without it. */
    public static void remove(Path log) {
        try {
            for (Path part : parts(log)) {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            LOG.warn("The log {} is left behind: {}", log, e.toString());
        }
        removeDirectories(log);
    }

    /** Those that {@link #makeDirectories} made for a log, unless there are others in them. */
    public static void removeDirectories(Path log) {
        try {
            Files.delete(directoryOf(log));
            Files.delete(directoryOf(directoryOf(log)));
        } catch (NoSuchFileException | DirectoryNotEmptyException e) {
            return; // somebody else's logs stay
        } catch (IOException e) {
            LOG.warn("The directory of {} is left behind: {}", log, e.toString());
        }
    }
}
