package dev.kaptan.agent.volume;

import dev.kaptan.runtime.host.HostMounts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Directories in memory. */
final class Tmpfs {

    private Tmpfs() {}

    /**
     * Mounts one unless it is mounted. Returns why it could not be, or null.
     *
     * @param sizeBytes null for the kernel's default, half of the memory
     */
    static @Nullable String mount(Path directory, @Nullable Long sizeBytes) throws IOException {
        Files.createDirectories(directory);
        if (HostMounts.has(directory)) {
            return null;
        }
        var options = sizeBytes == null ? "rw" : "size=" + sizeBytes;
        return HostMounts.mount("-t", "tmpfs", "-o", options, "tmpfs", directory.toString());
    }
}
