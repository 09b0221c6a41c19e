package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/**
 * A bind mount of an existing host file or directory into a container.
 *
 * @param recursiveReadOnly whether submounts are also read-only (KEP-3857); requires {@code
 *     readOnly} and no propagation. Engines without support reject the container
 */
public record Mount(
        String hostPath,
        String containerPath,
        boolean readOnly,
        Propagation propagation,
        boolean recursiveReadOnly) {

    /**
     * The mount propagation mode, which controls whether new submounts are shared between host and
     * container.
     */
    public enum Propagation {
        /** Neither the host nor the container sees the other's new mounts. */
        NONE,
        /** The container sees the host's mounts. */
        HOST_TO_CONTAINER,
        /** The host and the container see each other's new mounts. */
        BIDIRECTIONAL
    }

    public Mount {
        ArgumentChecks.absolute("hostPath", hostPath);
        ArgumentChecks.absolute("containerPath", containerPath);
        requireNonNull(propagation, "propagation");
        if (recursiveReadOnly && (!readOnly || propagation != Propagation.NONE)) {
            throw new IllegalArgumentException(
                    "recursiveReadOnly needs readOnly and no propagation, at " + containerPath);
        }
    }

    public static Mount readOnly(String hostPath, String containerPath) {
        return new Mount(hostPath, containerPath, true, Propagation.NONE, false);
    }

    public static Mount readWrite(String hostPath, String containerPath) {
        return new Mount(hostPath, containerPath, false, Propagation.NONE, false);
    }
}
