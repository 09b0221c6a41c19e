package dev.kaptan.runtime.cgroup;

import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.service.DurableFiles;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the host allows the embedded engine. The engine finds it out by trying, and records it
 * beside its socket for the nodes (ADR 118).
 *
 * @param controllers the cgroup controllers that containers get; none if they get no cgroup at all
 * @param users whose privileges the engine has
 */
public record HostCapabilities(Set<String> controllers, Users users) {
    /** The users that containers can have. */
    public enum Users {
        /** Those of a host, or of the container that Kaptan runs in. */
        OF_ROOT,
        /** The subordinate IDs of an ordinary user. */
        SUBORDINATE,
        /** Only root, which is an ordinary user of the host. */
        SINGLE;

        static Users ofThisProcess() {
            if (!Rootless.isEntered()) {
                return OF_ROOT;
            }
            return UserNamespace.hasSingleId() ? SINGLE : SUBORDINATE;
        }
    }

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";

    /**
     * Memory comes first: enabling only the others would turn a populated cgroup into a threaded
     * one.
     */
    static final List<String> CONTROLLERS = List.of(MEMORY, CPU, "pids");

    public static final HostCapabilities ALL =
            new HostCapabilities(Set.copyOf(CONTROLLERS), Users.OF_ROOT);
    private static final Logger LOG = LoggerFactory.getLogger(HostCapabilities.class);
    private static final String FILE = "host-capabilities";

    public HostCapabilities {
        controllers = Set.copyOf(controllers);
    }

    /**
     * Tries to create a top-level cgroup with each controller, and leaves it.
     *
     * @param needsDevices whether runc insists on the devices controller of cgroup v1, as it does
     *     outside a user namespace
     */
    public static HostCapabilities probe(Path mountPoint, String cgroup, boolean needsDevices) {
        return new HostCapabilities(
                Set.copyOf(probeControllers(mountPoint, cgroup, needsDevices)),
                Users.ofThisProcess());
    }

    private static List<String> probeControllers(
            Path mountPoint, String cgroup, boolean needsDevices) {
        try {
            return new CgroupMounts(mountPoint).isUnified()
                    ? probeVersion2(mountPoint, cgroup)
                    : probeVersion1(mountPoint, cgroup, needsDevices);
        } catch (IOException e) {
            LOG.info("Containers get no cgroups: {}", e.toString());
            return List.of();
        }
    }

    private static List<String> probeVersion2(Path root, String cgroup) throws IOException {
        Files.createDirectories(root.resolve(cgroup));
        var available = CgroupfsTree.names(root.resolve("cgroup.controllers"));
        var usable = CONTROLLERS.stream().filter(available::contains).toList();
        CgroupfsTree.enableControllers(root, usable);
        return usable;
    }

    /** runc skips a hierarchy that is not mounted, but fails on one that is read-only. */
    private static List<String> probeVersion1(Path root, String cgroup, boolean needsDevices)
            throws IOException {
        var mounted = CONTROLLERS.stream().filter(name -> isMounted(root.resolve(name))).toList();
        if (needsDevices && !isMounted(root.resolve("devices"))) {
            throw new IOException("the devices controller is not mounted");
        }
        for (var name : mounted) {
            Files.createDirectories(root.resolve(name).resolve(cgroup));
        }
        return mounted;
    }

    private static boolean isMounted(Path hierarchy) {
        return Files.exists(hierarchy.resolve("cgroup.procs"));
    }

    /** Records this value for the clients of an engine. */
    public void recordFor(Path socket) throws IOException {
        if (equals(ALL)) {
            Files.deleteIfExists(socket.resolveSibling(FILE));
        } else {
            DurableFiles.write(
                    socket.resolveSibling(FILE),
                    users + "\n" + String.join("\n", new TreeSet<>(controllers)));
        }
    }

    /** Returns what an engine has recorded. One that has recorded nothing lacks nothing. */
    public static HostCapabilities recordedFor(Path socket) {
        var file = socket.resolveSibling(FILE);
        try {
            if (!Files.exists(file)) {
                return ALL;
            }
            var lines = Files.readAllLines(file);
            return new HostCapabilities(
                    Set.copyOf(lines.subList(1, lines.size())), Users.valueOf(lines.getFirst()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean hasCgroups() {
        return !controllers.isEmpty();
    }

    public boolean has(String controller) {
        return controllers.contains(controller);
    }

    /** Returns the features that an engine lacks on this host. */
    public Set<RuntimeFeature> missingFeatures() {
        var missing = EnumSet.noneOf(RuntimeFeature.class);
        if (!has(CPU)) {
            missing.add(RuntimeFeature.CPU_QUOTA);
        }
        if (!has(MEMORY)) {
            missing.add(RuntimeFeature.MEMORY_LIMIT);
        }
        if (!hasCgroups()) {
            missing.addAll(List.of(RuntimeFeature.CGROUPS, RuntimeFeature.HUGE_PAGE_LIMIT));
        }
        if (users == Users.SINGLE) {
            missing.add(RuntimeFeature.USER_IDS);
        }
        return missing;
    }
}
