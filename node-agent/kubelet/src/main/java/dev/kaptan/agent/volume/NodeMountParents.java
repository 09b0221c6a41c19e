package dev.kaptan.agent.volume;

import dev.kaptan.helpers.NodeMount;
import dev.kaptan.runtime.host.PrivateDirectories;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;

/** Gives a node the directories above its mounts that the host lacks. */
public final class NodeMountParents {

    private NodeMountParents() {}

    /**
     * Creates such directories in the node's, and returns the mounts with one more for each. One
     * that exists stays in use, because Pods may have written to it.
     */
    public static List<NodeMount> add(List<NodeMount> mounts, Path node) throws IOException {
        var all = new LinkedHashSet<>(mounts);
        var directory = node.resolve("mount-parents");
        for (var mount : mounts) {
            var target = mount.nodePath();
            boolean nested =
                    mounts.stream()
                            .map(NodeMount::nodePath)
                            .anyMatch(other -> !other.equals(target) && target.startsWith(other));
            for (int depth = 1; !nested && depth < target.getNameCount(); depth++) {
                var parent = Path.of("/").resolve(target.subpath(0, depth));
                var own =
                        directory.resolve(
                                URLEncoder.encode(parent.toString(), StandardCharsets.UTF_8));
                if (Files.exists(own) || Files.notExists(parent)) {
                    PrivateDirectories.create(directory);
                    NodeMounts.createMountPoint(own.resolve(parent.relativize(target)), mount);
                    all.add(new NodeMount(own, parent, false));
                    break;
                }
            }
        }
        return List.copyOf(all);
    }
}
