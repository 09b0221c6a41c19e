package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * A file of a volume with content from the API.
 *
 * @param path relative to the volume
 * @param mode permission bits
 * @param owner user id; null for the agent's user, root
 */
@SuppressWarnings("ArrayRecordComponent") // written once, shared with nobody
record VolumeFile(String path, byte[] content, int mode, @Nullable Long owner) {

    /** All files of a volume are in memory at once; a ConfigMap or Secret has 1 MiB at most. */
    private static final long MOST = 16L << 20;

    VolumeFile {
        if (path.startsWith("/") || Arrays.asList(path.split("/")).contains("..")) {
            throw VolumeException.of(
                    "path '%s' must be relative and must not contain '..'".formatted(path));
        }
    }

    VolumeFile(String path, byte[] content, int mode) {
        this(path, content, mode, null);
    }

    /**
     * Counts the bytes of a volume: it can name the same object any number of times.
     * @throws PodConfigException where they are too many
     */
    static long added(long bytes, List<VolumeFile> files) {
        long sum = bytes + files.stream().mapToLong(file -> file.content().length).sum();
        if (sum > MOST) {
            throw PodConfigException.of("its files have more than %d bytes".formatted(MOST));
        }
        return sum;
    }

    static VolumeFile of(String path, String content, int mode) {
        return new VolumeFile(path, content.getBytes(StandardCharsets.UTF_8), mode);
    }
}
