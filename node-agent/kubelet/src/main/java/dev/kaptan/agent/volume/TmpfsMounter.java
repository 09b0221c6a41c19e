package dev.kaptan.agent.volume;

import dev.kaptan.runtime.host.HostMounts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Mounts tmpfs directories. */
final class TmpfsMounter {

    private TmpfsMounter() {}

    /**
     * Mounts a tmpfs unless it is already mounted. Returns the error, or null on success.
     *
     * @param sizeBytes null for all of the host's memory
     */
    static @Nullable String mount(Path directory, @Nullable Long sizeBytes) throws IOException {
        Files.createDirectories(directory);
        if (HostMounts.isMountPoint(directory)) {
            return null;
        }
        var options = "size=" + (sizeBytes == null ? "100%" : sizeBytes);
        return HostMounts.mount("-t", "tmpfs", "-o", options, "tmpfs", directory.toString());
    }
}
