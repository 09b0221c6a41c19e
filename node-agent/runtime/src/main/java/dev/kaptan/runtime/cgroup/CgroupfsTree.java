package dev.kaptan.runtime.cgroup;

import static dev.kaptan.runtime.cgroup.CgroupLimits.format;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Manages cgroups through their files (the kernel's {@code cgroup-v1/} and {@code cgroup-v2.rst}).
 * A process that is not root has the topmost cgroup delegated to its user once, and then needs no
 * privileges.
 */
record CgroupfsTree(CgroupMounts mounts, RootCommands root) implements CgroupTree {
    private static final String PODMAN_MONITORS = "conmon";

    private static final String SUBTREE_CONTROL = "cgroup.subtree_control";

    /** Its arguments are the user ID and the directories. */
    private static final String DELEGATE =
            """
            for each; do
                control="${each%/*}/cgroup.subtree_control"
                for name in cpu memory pids; do
                    [ ! -e "$control" ] || echo "+$name" 2>/dev/null >"$control"
                done
                mkdir -p "$each" && chown -R "$0" "$each" || exit
            done
            """;

    @FunctionalInterface
    private interface Change {
        void run() throws IOException;
    }

    @Override
    public String path(CgroupName name) {
        return "/" + String.join("/", name.parts());
    }

    @Override
    public String create(CgroupName name) throws IOException {
        withDelegation(name, () -> createDirectories(name));
        return path(name);
    }

    /** Includes the hierarchies without limits, so that this user can remove the cgroup there. */
    private void createDirectories(CgroupName name) throws IOException {
        var hierarchies = mounts.hierarchies();
        if (hierarchies.isEmpty()) {
            throw new IOException("no cgroups are mounted in " + mounts.mountPoint());
        }
        for (var hierarchy : hierarchies) {
            try {
                Files.createDirectories(Path.of(hierarchy + path(name)));
            } catch (FileSystemException e) {
                // In a container, a hierarchy that limits nothing may be read-only.
                if (e instanceof AccessDeniedException
                        || mounts.isUnified()
                        || hierarchy.endsWith("memory")) {
                    throw e;
                }
            }
        }
        if (mounts.isUnified()) {
            var ancestor = mounts.mountPoint();
            for (var part : name.parts()) {
                enableControllers(ancestor, HostCapabilities.CONTROLLERS);
                ancestor = ancestor.resolve(part);
            }
        }
    }

    static void enableControllers(Path parent, List<String> wanted) throws IOException {
        var available = names(parent.resolve("cgroup.controllers"));
        var enabled = names(parent.resolve(SUBTREE_CONTROL));
        for (var controller : wanted) {
            if (available.contains(controller) && !enabled.contains(controller)) {
                write(parent.resolve(SUBTREE_CONTROL), "+" + controller);
            }
        }
    }

    static List<String> names(Path file) throws IOException {
        return List.of(Files.readString(file).strip().split(" "));
    }

    @Override
    public void limit(CgroupName name, CgroupLimits limits) throws IOException {
        withDelegation(
                name,
                () -> {
                    if (mounts.isUnified()) {
                        limitVersion2(name, limits);
                    } else {
                        limitVersion1(name, limits);
                    }
                });
    }

    private void limitVersion1(CgroupName name, CgroupLimits limits) throws IOException {
        set(name, "memory.limit_in_bytes", format(limits.memoryBytes(), "-1"));
        set(name, "pids.max", format(limits.pids(), "max"));
        set(name, "cpu.shares", Long.toString(limits.cpuShares()));
        set(name, "cpu.cfs_quota_us", format(limits.cpuQuotaMicros(), "-1"));
    }

    private void limitVersion2(CgroupName name, CgroupLimits limits) throws IOException {
        set(name, "memory.max", format(limits.memoryBytes(), "max"));
        set(name, "pids.max", format(limits.pids(), "max"));
        set(name, "cpu.weight", Long.toString(limits.cpuWeight()));
        set(
                name,
                "cpu.max",
                format(limits.cpuQuotaMicros(), "max") + " " + CgroupLimits.PERIOD_MICROS);
    }

    /** Skips a controller that the kernel lacks, as the engines do. */
    private void set(CgroupName name, String file, String value) throws IOException {
        var hierarchy =
                mounts.mountPoint()
                        .resolve(mounts.isUnified() ? "" : file.substring(0, file.indexOf('.')));
        var directory = Path.of(hierarchy + path(name));
        if (Files.exists(hierarchy.resolve("cgroup.procs")) && !Files.isDirectory(directory)) {
            throw new IOException("the cgroup " + directory + " does not exist");
        }
        if (Files.exists(directory.resolve(file))) {
            write(directory.resolve(file), value);
        }
    }

    private static void write(Path file, String value) throws IOException {
        try {
            Files.writeString(
                    file, value, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (FileSystemException named) {
            throw named;
        } catch (IOException e) {
            throw new IOException(
                    "cannot write %s to %s: %s".formatted(value, file, e.getMessage()), e);
        }
    }

    @Override
    public List<String> children(CgroupName name) throws IOException {
        return mounts.children(path(name));
    }

    @Override
    public void remove(CgroupName name) throws IOException {
        var directories = mounts.existing(path(name));
        try {
            for (var directory : directories) {
                removeTree(directory);
            }
        } catch (AccessDeniedException e) {
            root.runAsRoot(
                    script(
                            "find \"$@\" -depth -type d -exec rmdir {} +",
                            "sh",
                            mounts.existing(path(name))));
        }
    }

    private static void removeTree(Path directory) throws IOException {
        for (var child : CgroupMounts.subdirectories(directory)) {
            if (!child.endsWith(PODMAN_MONITORS)) {
                removeTree(child);
            }
        }
        removeMonitors(directory.resolve(PODMAN_MONITORS));
        Files.deleteIfExists(directory);
    }

    /** Podman keeps the monitor of an exec for five minutes, also after its container is gone. */
    private static void removeMonitors(Path cgroup) throws IOException {
        if (Files.isDirectory(cgroup)) {
            for (var pid : Files.readAllLines(cgroup.resolve("cgroup.procs"))) {
                ProcessHandle.of(Long.parseLong(pid))
                        .filter(monitor -> monitor.pid() > 0 && monitor.destroyForcibly())
                        .ifPresent(killed ->
                                killed.onExit().completeOnTimeout(killed, 2, SECONDS).join());
            }
            Files.deleteIfExists(cgroup);
        }
    }

    private void withDelegation(CgroupName name, Change change) throws IOException {
        try {
            change.run();
        } catch (AccessDeniedException e) {
            var user = Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString();
            var top = name.parts().getFirst();
            var directories = mounts.hierarchies().stream().map(each -> each.resolve(top)).toList();
            root.runAsRoot(script(DELEGATE, user, directories));
            change.run();
        }
    }

    private List<String> script(String text, String first, List<Path> directories) {
        var command = new ArrayList<>(List.of("sh", "-c", text, first));
        directories.forEach(each -> command.add(root.visiblePath(each).toString()));
        return command;
    }
}
