package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A volume file whose content comes from the API.
 *
 * @param path the path relative to the volume
 * @param mode the permission bits
 * @param owner the owner's user ID, or null to keep the agent's user
 */
@SuppressWarnings("ArrayRecordComponent") // written once and never shared
record VolumeFile(String path, byte[] content, int mode, @Nullable Long owner) {

    /** Limits a volume's total size, because all of its files are held in memory together. */
    private static final long MAX_VOLUME_BYTES = 16L << 20;

    VolumeFile {
        if (path.startsWith("/") || Arrays.asList(path.split("/")).contains("..")) {
            throw PodConfigException.of(
                    "path '%s' must be relative and must not contain '..'".formatted(path));
        }
        path = Path.of(path).normalize().toString();
    }

    VolumeFile(String path, byte[] content, int mode) {
        this(path, content, mode, null);
    }

    /**
     * Adds the file sizes to a running total. Guards against a volume that projects the same object
     * many times.
     *
     * @throws PodConfigException if the total is too large
     */
    static long addChecked(long bytes, List<VolumeFile> files) {
        long sum = bytes + files.stream().mapToLong(file -> file.content().length).sum();
        if (sum > MAX_VOLUME_BYTES) {
            throw PodConfigException.of(
                    "its files have more than %d bytes".formatted(MAX_VOLUME_BYTES));
        }
        return sum;
    }

    static VolumeFile of(String path, String content, int mode) {
        return new VolumeFile(path, content.getBytes(StandardCharsets.UTF_8), mode);
    }
}
