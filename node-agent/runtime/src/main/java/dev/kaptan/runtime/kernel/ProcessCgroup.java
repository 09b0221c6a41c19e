package dev.kaptan.runtime.kernel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The cgroup of a process.
 *
 * @param root the cgroup mount point, normally {@code /sys/fs/cgroup}
 * @param memberships the content of {@code /proc/PID/cgroup}: lines of the form {@code
 *     ID:controllers:path}
 */
record ProcessCgroup(Path root, String memberships) {

    /** Returns the cgroup that has the same path in every hierarchy. */
    static ProcessCgroup at(Path root, String path) {
        return new ProcessCgroup(
                root, "1:blkio,cpu,cpuacct,memory,pids:%s\n0::%s".formatted(path, path));
    }

    boolean isUnified() {
        return path("") != null && Files.exists(root.resolve("cgroup.controllers"));
    }

    /**
     * Returns the directory of a controller's files.
     *
     * @throws IOException if the process is in no such group
     */
    Path directory(String controller) throws IOException {
        var found = find(controller);
        if (found == null) {
            throw new IOException("no control group of " + controller);
        }
        return found;
    }

    /** Like {@link #directory}, but returns null instead of throwing. */
    @Nullable Path find(String controller) {
        boolean unified = isUnified();
        var path = path(unified ? "" : controller);
        if (path == null) {
            return null;
        }
        return unified ? root.resolve(path) : root.resolve(controller).resolve(path);
    }

    private @Nullable String path(String controller) {
        return memberships
                .lines()
                .map(line -> line.split(":", 3))
                .filter(parts -> parts.length == 3)
                .filter(parts -> List.of(parts[1].split(",")).contains(controller))
                .map(parts -> parts[2].substring(1))
                .findFirst()
                .orElse(null);
    }

    /** Reads a file that not every kernel has; returns an empty string if it is missing. */
    static String text(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    static long number(Path file) throws IOException {
        return Long.parseLong(Files.readString(file).strip());
    }

    /**
     * Returns the number from the line {@code KEY VALUE} that has this key, or null if there is
     * none.
     */
    static @Nullable Long find(String text, String key) {
        return text.lines()
                .filter(line -> line.startsWith(key + " "))
                .map(line -> Long.valueOf(line.substring(key.length() + 1).strip()))
                .findFirst()
                .orElse(null);
    }

    static long value(String text, String key) throws IOException {
        var found = find(text, key);
        if (found == null) {
            throw new IOException("the kernel does not report " + key);
        }
        return found;
    }

    static long valueOrZero(String text, String key) {
        var found = find(text, key);
        return found == null ? 0 : found;
    }
}
