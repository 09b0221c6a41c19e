package dev.kaptan.agent.volume;

import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.host.HostMounts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Mounts tmpfs directories. */
final class TmpfsMounter {

    private TmpfsMounter() {}

    /**
     * Mounts a tmpfs unless it is already mounted. Returns the error, or null on success.
     *
     * @param sizeBytes null for all of the host's memory
     * @param helper mounts for an agent without root; null if it needs none
     */
    static @Nullable String mount(
            Path directory, @Nullable Long sizeBytes, @Nullable RootCommands helper)
            throws IOException {
        Files.createDirectories(directory);
        if (HostMounts.isMountPoint(directory)) {
            return null;
        }
        var options = "size=" + (sizeBytes == null ? "100%" : sizeBytes);
        var failure =
                HostMounts.mountWith(
                        helper, "-t", "tmpfs", "-o", options, "tmpfs", directory.toString());
        if (failure == null && helper != null && !HostMounts.isMountPoint(directory)) {
            helper.runAsRoot(List.of("umount", directory.toString()));
            return "the agent does not see the host's mounts";
        }
        return failure;
    }
}
