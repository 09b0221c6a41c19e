package dev.kaptan.runtime.cgroup;

import dev.kaptan.runtime.CgroupDriver;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The host's cgroups, of version 1 or 2. All methods are idempotent. */
public interface CgroupTree {

    Path MOUNT_POINT = Path.of("/sys/fs/cgroup");

    /**
     * Returns the tree for an engine's driver, or null if this process cannot manage its cgroups.
     */
    static @Nullable CgroupTree of(CgroupDriver driver, Path mountPoint, RootCommands root) {
        return switch (driver) {
            case CGROUPFS -> new CgroupfsTree(new CgroupMounts(mountPoint), root);
            case SYSTEMD -> new SystemdCgroupTree(new CgroupMounts(mountPoint), root);
            case UNKNOWN, NONE -> null;
        };
    }

    /** Prepares a cgroup and its ancestors, and returns the engine's name for it as a parent. */
    String create(CgroupName name) throws IOException;

    /** Sets the limits of a cgroup that {@link #create} has prepared. */
    void limit(CgroupName name, CgroupLimits limits) throws IOException;

    /** Returns a cgroup's path as in {@code /proc/PID/cgroup}. */
    String path(CgroupName name);

    /** Returns the last part of the name of each child. */
    List<String> children(CgroupName name) throws IOException;

    /** Removes a cgroup and its descendants, whose containers must have stopped. */
    void remove(CgroupName name) throws IOException;
}
