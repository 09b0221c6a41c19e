package dev.kaptan.agent.volume;

import dev.kaptan.helpers.NodeMount;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * Resolves the paths that volumes name through a node's mounts.
 *
 * @param ownDirectory has the provisioner's volumes, which no mount may hide
 */
record NodeMounts(List<NodeMount> mounts, Path ownDirectory) {

    /** Returns the path on the host, by the deepest mount that has it; unchanged if none does. */
    Path toHostPath(Path named) {
        var path = named.normalize();
        return mounts.stream()
                .filter(mount ->
                        path.startsWith(mount.nodePath()) && !path.startsWith(ownDirectory))
                .max(Comparator.comparing(mount -> mount.nodePath().getNameCount()))
                .map(mount -> mount.hostPath().resolve(mount.nodePath().relativize(path)))
                .orElse(named);
    }

    /** Returns whether the deepest mount that has a path of the host is read-only. */
    boolean isReadOnly(Path onHost) {
        return mounts.stream()
                .filter(mount ->
                        onHost.startsWith(mount.hostPath()) && !onHost.startsWith(ownDirectory))
                .max(
                        Comparator.comparing((NodeMount mount) -> mount.hostPath().getNameCount())
                                .thenComparing(NodeMount::readOnly))
                .filter(NodeMount::readOnly)
                .isPresent();
    }
}
