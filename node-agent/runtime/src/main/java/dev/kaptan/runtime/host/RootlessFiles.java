package dev.kaptan.runtime.host;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.Rootless.HostFact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The host's files, as a cluster without root sees them. Its mount namespace is a copy from the
 * start of the cluster, with a {@code /run} of its own (ADR 134).
 */
public final class RootlessFiles {

    /** Where the host's {@code /run} stays visible. */
    public static final Path HOST_RUN = Rootless.DIRECTORY.resolve("host-run");

    /** The entries of {@code /run} and {@code /var/lib} that the engine needs for itself. */
    public static final List<String> PRIVATE_NAMES =
            List.of("cni", "containerd", "kaptan-rootless", "mount", "netns", "xtables.lock");

    private static final Path RUN = Path.of("/run");

    /** The writable file systems that exist only in the namespace. */
    private static final List<Path> PRIVATE_MOUNTS = List.of(RUN, Path.of("/var/lib/cni"));

    private RootlessFiles() {}

    /** Returns the value for {@link HostFact#ROOT_MOUNT}. Call it outside the namespace. */
    public static String rootMount() throws IOException {
        return HostMounts.containing(HostMounts.read(HostMounts.MOUNTINFO), Path.of("/"))
                .map(HostMounts.Entry::id)
                .orElse("");
    }

    /** Links to the entries of the host's {@code /run} that are new or have been replaced. */
    public static void syncRunDirectory() throws IOException {

        try (var entries = Files.newDirectoryStream(HOST_RUN)) {
            for (var entry : entries) {
                var name = entry.getFileName().toString();
                try {
                    if (!PRIVATE_NAMES.contains(name)) {
                        link(entry, RUN.resolve(name));
                    }
                } catch (IOException changing) {
                    // The host has removed it, or another process of the cluster is linking it.
                }
            }
        }
    }

    private static void link(Path onHost, Path own) throws IOException {
        if (Files.exists(own, NOFOLLOW_LINKS)) {
            if (Files.isSymbolicLink(own)
                    || Files.isSameFile(onHost, own)
                    || !HostMounts.isMountPoint(own)) {
                return;
            }
            HostMounts.detachBelow(own);
            Files.delete(own);
        }
        Files.createSymbolicLink(
                own, Files.isSymbolicLink(onHost) ? Files.readSymbolicLink(onHost) : onHost);
    }

    /**
     * Returns whether a path, which need not exist, is the same on the host. Otherwise it is in the
     * cluster's memory. Always true outside a cluster without root.
     *
     * @throws IOException if the host has a mount there that the cluster lacks
     */
    public static boolean isOnHost(Path path) throws IOException {
        if (!Rootless.isEntered()) {
            return true;
        }
        syncRunDirectory();
        var existing =
                Stream.iterate(path, Path::getParent)
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow();
        var real = existing.toRealPath().resolve(existing.relativize(path));
        return isOnHost(real, HostMounts.read(HostMounts.MOUNTINFO), hostMounts());
    }

    static boolean isOnHost(Path real, List<HostMounts.Entry> own, List<HostMounts.Entry> host)
            throws IOException {
        var onHost = real.startsWith(HOST_RUN) ? RUN.resolve(HOST_RUN.relativize(real)) : real;
        var expected = HostMounts.containing(host, onHost).orElse(null);
        if (expected != null
                && own.stream()
                        .noneMatch(each ->
                                each.point().equals(expected.point())
                                        && each.source().equals(expected.source()))) {
            throw new IOException(
                    "the host has mounted %s after the cluster started, and does not share its mounts: run kaptan down and kaptan up"
                            .formatted(expected.point()));
        }
        return HostMounts.containing(own, real)
                .filter(mount -> PRIVATE_MOUNTS.contains(mount.point()))
                .isEmpty();
    }

    /** Returns the mounts of a process in the host's namespace, or none if it has no process. */
    private static List<HostMounts.Entry> hostMounts() {
        var root = HostFact.ROOT_MOUNT.read();
        return ProcessHandle.allProcesses()
                .map(RootlessFiles::mountsOf)
                .filter(mounts -> mounts.stream().anyMatch(mount -> mount.id().equals(root)))
                .findFirst()
                .orElse(List.of());
    }

    private static List<HostMounts.Entry> mountsOf(ProcessHandle process) {
        try {
            return HostMounts.read(Path.of("/proc/" + process.pid() + "/mountinfo"));
        } catch (IOException exited) {
            return List.of();
        }
    }
}
