package dev.kaptan.agent.host;

import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.cgroup.CgroupName;
import dev.kaptan.runtime.cgroup.CgroupTree;
import dev.kaptan.runtime.cgroup.RootCommands;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reaches the host's cgroups: directly as root, and otherwise through a helper container. */
public final class HostCgroups implements AutoCloseable {
    private final @Nullable HelperContainerHostAccess helper;

    /**
     * @param root the node's topmost cgroup
     */
    public HostCgroups(ContainerRuntime runtime, CgroupName root) throws IOException {
        helper =
                HostNetworkRulesCleaner.isRoot()
                        ? null
                        : HelperContainerHostAccess.forCgroups(runtime, root.parts().getFirst());
    }

    /** Returns null if the cgroups of an engine with this driver cannot be managed. */
    public @Nullable CgroupTree tree(CgroupDriver driver) {
        var root =
                helper == null
                        ? RootCommands.DIRECT
                        : driver == CgroupDriver.SYSTEMD ? helper : new ShortLivedHelper(helper);
        return CgroupTree.of(driver, CgroupTree.MOUNT_POINT, root);
    }

    /** Removes the container after each command, because cgroupfs needs it only once. */
    private record ShortLivedHelper(HelperContainerHostAccess helper) implements RootCommands {
        @Override
        public void runAsRoot(List<String> command) throws IOException {
            try (helper) {
                helper.runAsRoot(command);
            }
        }

        @Override
        public Path visiblePath(Path file) {
            return helper.visiblePath(file);
        }
    }

    /** Removes the cgroups of a node whose containers are gone. */
    public static void remove(ContainerRuntime runtime, CgroupName root) throws IOException {
        try (var host = new HostCgroups(runtime, root)) {
            for (var driver : CgroupDriver.values()) { // the engine may have had another one
                var tree = host.tree(driver);
                if (tree != null) {
                    tree.remove(root);
                }
            }
        }
    }

    @Override
    public void close() {
        if (helper != null) {
            helper.close();
        }
    }
}
