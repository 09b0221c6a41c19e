package dev.kaptan.runtime;

/** How an engine creates the cgroups of containers, which determines the form of their parent. */
public enum CgroupDriver {
    /** It writes to the cgroup file system. A parent is an absolute path. */
    CGROUPFS,
    /** It starts systemd units. A parent is the name of a slice. */
    SYSTEMD,
    /** The engine is rootless or on another host, or does not report its driver. */
    UNKNOWN,
    /** Containers have no cgroups, because they are simulated or the host allows none. */
    NONE
}
