package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.host.RootlessFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/**
 * Checks a {@code hostPath} volume against its type, and creates the path if the type allows it.
 */
final class HostPathTypeChecker {
    private static final int FILE_MODE = 0644;

    private static final int TYPE_BITS = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int FILE = 0100000;
    private static final int SOCKET = 0140000;
    private static final int CHARACTER_DEVICE = 0020000;
    private static final int BLOCK_DEVICE = 0060000;

    private static final Map<Integer, String> TYPE_NAMES =
            Map.of(
                    DIRECTORY,
                    "Directory",
                    FILE,
                    "File",
                    SOCKET,
                    "Socket",
                    CHARACTER_DEVICE,
                    "CharDevice",
                    BLOCK_DEVICE,
                    "BlockDevice");

    private HostPathTypeChecker() {}

    /**
     * Prepares a path and returns it.
     *
     * @param remount whether the Pod has passed the check before. The kubelet checks only once, and
     *     its runtime replaces a path that has disappeared with a directory.
     */
    static Path prepare(Path path, @Nullable String hostPathType, boolean remount)
            throws IOException {
        var type = hostPathType == null || remount ? "" : hostPathType;
        switch (type) {
            case "" -> DirectoryModes.createIfMissing(path);
            case "DirectoryOrCreate" -> createDirectory(path);
            case "FileOrCreate" -> createFile(path);
            case "Directory" -> require(Files.isDirectory(path), path, "a directory");
            case "File" -> require(Files.isRegularFile(path), path, "a file");
            case "Socket" -> require(kind(path) == SOCKET, path, "a socket file");
            case "CharDevice" ->
                    require(kind(path) == CHARACTER_DEVICE, path, "a character device");
            case "BlockDevice" -> require(kind(path) == BLOCK_DEVICE, path, "a block device");
            default -> throw PodConfigException.of("hostPath type '" + type + "' is unknown");
        }
        return path;
    }

    private static void createDirectory(Path path) throws IOException {
        DirectoryModes.createIfMissing(path);
        require(Files.isDirectory(path), path, "a directory");
    }

    private static void createFile(Path path) throws IOException {
        if (!Files.exists(path)) {
            if (!Files.isDirectory(path.resolveSibling(""))) {
                throw PodConfigException.of("open %s: no such file or directory".formatted(path));
            }
            Files.createFile(path);
            AtomicWriter.setMode(path, FILE_MODE);
        }
        require(Files.isRegularFile(path), path, "a file");
    }

    /** Checks that the data of a PersistentVolume at this path would outlive the cluster. */
    static void requireOnHost(Path path) throws IOException {
        if (!RootlessFiles.isOnHost(path)) {
            throw PodConfigException.of(
                    "%s is in the memory of this cluster without root, not on the host"
                            .formatted(path));
        }
    }

    static boolean isBlockDevice(Path path) throws IOException {
        return kind(path) == BLOCK_DEVICE;
    }

    private static int kind(Path path) throws IOException {
        if (!Files.exists(path)) {
            return 0;
        }
        var mode = (Integer) Files.getAttribute(path, "unix:mode", new LinkOption[0]);
        return mode & TYPE_BITS;
    }

    private static void require(boolean met, Path path, String what) throws IOException {
        if (met) {
            return;
        }
        var actual = TYPE_NAMES.get(kind(path));
        throw PodConfigException.of(
                actual == null
                        ? "hostPath type check failed, %s is not %s, unable to determine its type: path \"%s\" %s"
                                .formatted(
                                        path,
                                        what,
                                        path,
                                        Files.exists(path) ? "is a pipe" : "does not exist")
                        : "hostPath type check failed: %s is not %s, it's a %s"
                                .formatted(path, what, actual));
    }
}
