package dev.kaptan.agent.volume;

import dev.kaptan.helpers.NodeMount;
import dev.kaptan.runtime.Mount;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the paths that volumes name through a node's mounts.
 *
 * @param ownDirectory has the provisioner's volumes, which no mount may hide
 */
record NodeMounts(List<NodeMount> mounts, Path ownDirectory) {

    private static final Logger LOG = LoggerFactory.getLogger(NodeMounts.class);

    /** Returns the path on the host, by the deepest mount that has it; unchanged if none does. */
    Path toHostPath(Path named) {
        return mountOf(named)
                .map(mount ->
                        mount.hostPath().resolve(mount.nodePath().relativize(named.normalize())))
                .orElse(named);
    }

    /** Returns the deepest mount that has a path of the node. */
    Optional<NodeMount> mountOf(Path named) {
        var path = named.normalize();
        return mounts.stream()
                .filter(mount ->
                        path.startsWith(mount.nodePath()) && !path.startsWith(ownDirectory))
                .max(Comparator.comparing(mount -> mount.nodePath().getNameCount()));
    }

    /** Returns the directory above a mount that is this path of the host, or else that path. */
    Path toNodePath(Path onHost) {
        return mounts.stream()
                .flatMap(mount ->
                        Stream.iterate(mount.nodePath(), Objects::nonNull, Path::getParent).skip(1))
                .filter(parent -> toHostPath(parent).equals(onHost))
                .findFirst()
                .orElse(onHost);
    }

    /**
     * Returns what shows the node's mounts below a directory in a container that mounts it. Creates
     * their mount points, because a runtime cannot in a read-only mount.
     *
     * @param readOnly whether the Pod may only read the directory
     */
    List<Mount> below(Path named, String containerPath, boolean readOnly) {
        var directory = named.normalize();
        var inside = new ArrayList<Mount>();
        for (var mount :
                mounts.stream().sorted(Comparator.comparing(NodeMount::nodePath)).toList()) {
            var target = mount.nodePath();
            if (target.startsWith(directory) && !target.equals(directory) && hasMountPoint(mount)) {
                inside.add(
                        new Mount(
                                mount.hostPath().toString(),
                                Path.of(containerPath)
                                        .resolve(directory.relativize(target))
                                        .toString(),
                                readOnly || mount.readOnly(),
                                Mount.Propagation.NONE,
                                false));
            }
        }
        return inside;
    }

    private boolean hasMountPoint(NodeMount mount) {
        var target = mount.nodePath();
        var point = toHostPath(target.resolveSibling("")).resolve(target.getFileName());
        try {
            createMountPoint(point, mount);
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "Volumes above {} lack that mount, because {} cannot be created",
                    target,
                    point);
            return false;
        }
    }

    static void createMountPoint(Path point, NodeMount mount) throws IOException {
        if (Files.exists(point)) {
            return;
        }
        if (Files.isDirectory(mount.hostPath())) {
            Files.createDirectories(point);
        } else {
            Files.createDirectories(point.resolveSibling(""));
            Files.newOutputStream(point, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
        }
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
