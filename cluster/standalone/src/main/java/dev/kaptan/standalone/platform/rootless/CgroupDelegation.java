package dev.kaptan.standalone.platform.rootless;

import dev.kaptan.linux.Rootless;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a cluster without root a cgroup v2 subtree of its own, as the root of a cgroup namespace,
 * where the host delegates one to the user (systemd.io/CGROUP_DELEGATION).
 *
 * @param name the name of the subtree, if systemd does not choose it
 * @param record the file with the subtree's path, if Kaptan must remove it
 */
public record CgroupDelegation(String name, Path record) {
    private static final List<String> SCOPE =
            List.of(
                    "systemd-run",
                    "--user",
                    "--scope",
                    "--quiet",
                    "--collect",
                    "--property=Delegate=yes");

    private static final String REMOVE = "find \"$1\" -depth -type d -exec rmdir {} + 2>/dev/null";

    /**
     * Its first argument is the subtree to create, or empty to use the current scope. A later start
     * joins the subtree that its containers keep alive. The processes are in a leaf, because a
     * cgroup that passes controllers on can have none.
     */
    private static final String ENTER =
            """
            namespace=%s leaf=/sys/fs/cgroup/kaptan-processes
            if [ ! -d $leaf ]; then
                [ -z "$1" ] || { %s; mkdir "$1" && echo $$ >"$1/cgroup.procs"; } \\
                    && touch $namespace && unshare --cgroup=$namespace true && umount -nl /sys/fs/cgroup \\
                    && nsenter --cgroup=$namespace mount -n -t cgroup2 cgroup2 /sys/fs/cgroup && mkdir $leaf
            fi
            shift
            if echo $$ >$leaf/cgroup.procs; then exec nsenter --cgroup=$namespace "$@"; fi
            exec "$@"
            """;

    /** Returns a command line that runs another in the subtree, or as it is if there is none. */
    public List<String> wrap(List<String> command) throws IOException, InterruptedException {
        if (!Files.exists(ClusterNamespaces.HOST_CGROUPS.resolve("cgroup.controllers"))) {
            return command;
        }
        var line = new ArrayList<>(SCOPE);
        line.add("true");
        boolean systemd = Program.of(line).await().succeeded();
        var parent = systemd ? null : delegatedAncestor();
        if (!systemd && parent == null) {
            return command;
        }
        var subtree = parent == null ? "" : parent.resolve(name).toString();
        if (parent != null) {
            DurableFiles.write(record, subtree);
        }
        // In a file, because systemd-run may expand the variables in its arguments.
        var script = Rootless.DIRECTORY.resolve("enter-cgroup");
        DurableFiles.write(script, ENTER.formatted(Rootless.DIRECTORY.resolve("cgroup"), REMOVE));
        line = new ArrayList<>(systemd ? SCOPE : List.of());
        line.addAll(List.of("sh", script.toString(), subtree));
        line.addAll(command);
        return line;
    }

    /**
     * Returns the nearest cgroup above this process that is the user's and passes controllers on.
     */
    private static @Nullable Path delegatedAncestor() throws IOException {
        var root = ClusterNamespaces.HOST_CGROUPS;
        var own =
                Files.readAllLines(Path.of("/proc/self/cgroup"))
                        .getLast()
                        .replaceFirst("^0::/", "");
        for (var cgroup = root.resolve(own);
                cgroup != null && cgroup.startsWith(root);
                cgroup = cgroup.getParent()) {
            if (Files.isWritable(cgroup.resolve("cgroup.procs"))
                    && !Files.readString(cgroup.resolve("cgroup.subtree_control")).isBlank()) {
                return cgroup;
            }
        }
        return null;
    }

    /** Removes the subtree of a stopped cluster. systemd removes a scope by itself. */
    public void remove() throws IOException, InterruptedException {
        if (Files.exists(record)) {
            Program.of("sh", "-c", REMOVE, "sh", Files.readString(record)).await();
            Files.delete(record);
        }
    }
}
