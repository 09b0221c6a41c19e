package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

/**
 * A file or directory of the host, which must exist, seen inside a container.
 *
 * @param recursiveReadOnly whether what is mounted below it is read-only, too (KEP-3857); needs
 *     {@code readOnly} and no propagation. Engines that cannot do that refuse the container
 */
public record Mount(
        String hostPath,
        String containerPath,
        boolean readOnly,
        Propagation propagation,
        boolean recursiveReadOnly) {

    /** Which side sees mounts that the other side makes below it later. */
    public enum Propagation {
        /** Neither. */
        NONE,
        /** The container sees the host's. */
        HOST_TO_CONTAINER,
        /** Both see each other's. */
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
