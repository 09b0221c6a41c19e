package dev.kaptan.runtime.embedded;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The programs that make an engine.
 *
 * @param plugins folder of the CNI plug-ins
 * @param folders of the others, which containerd finds by name
 */
record EngineBinaries(
        Path containerd, Path ctr, Path runc, Path iptables, Path plugins, List<Path> folders) {

    private static final int DEEPEST = 5;

    /** Where distributions and the CNI project put plug-ins. */
    private static final List<Path> MACHINES_PLUGINS =
            List.of(Path.of("/opt/cni/bin"), Path.of("/usr/lib/cni"), Path.of("/usr/libexec/cni"));

    EngineBinaries {
        folders = List.copyOf(folders);
    }

    /** Those below a directory, whatever its shape; iptables may be the machine's. */
    static Optional<EngineBinaries> below(Path directory) {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (var files = Files.walk(directory, DEEPEST)) {
            return among(files.filter(Files::isDirectory).toList(), machines());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Those that are installed on the machine. */
    static Optional<EngineBinaries> installed() {
        return among(
                Stream.concat(machines().stream(), MACHINES_PLUGINS.stream()).toList(), List.of());
    }

    static boolean machineHasIptables() {
        return machineHas("iptables");
    }

    static boolean machineHas(String program) {
        return find(program, machines()) != null;
    }

    private static List<Path> machines() {
        var path = System.getenv().getOrDefault("PATH", "");
        return Stream.concat(Stream.of(path.split(":")), Stream.of("/usr/sbin", "/sbin"))
                .filter(folder -> folder.startsWith("/"))
                .distinct()
                .map(Path::of)
                .toList();
    }

    private static Optional<EngineBinaries> among(List<Path> folders, List<Path> more) {
        var containerd = find("containerd", folders);
        var shim = find("containerd-shim-runc-v2", folders);
        var ctr = find("ctr", folders);
        var runc = find("runc", folders);
        var bridge = find("bridge", folders.stream().filter(EngineBinaries::hasPlugins).toList());
        var iptables = find("iptables", Stream.concat(more.stream(), folders.stream()).toList());
        if (containerd == null
                || shim == null
                || ctr == null
                || runc == null
                || bridge == null
                || iptables == null) {
            return Optional.empty();
        }
        var found =
                Stream.of(containerd, shim, runc, iptables)
                        .map(EngineBinaries::folder)
                        .distinct()
                        .toList();
        return Optional.of(new EngineBinaries(containerd, ctr, runc, iptables, folder(bridge), found));
    }

    /** The machine may have other programs of the name {@code bridge}. */
    private static boolean hasPlugins(Path folder) {
        return Stream.of("bridge", "host-local", "portmap", "loopback")
                .allMatch(plugin -> Files.isExecutable(folder.resolve(plugin)));
    }

    private static @Nullable Path find(String name, List<Path> folders) {
        return folders.stream()
                .map(folder -> folder.resolve(name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElse(null);
    }

    private static Path folder(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    /** {@code PATH} for containerd and what it starts. */
    String searchPath() {
        var own = folders.stream().map(Path::toString).collect(Collectors.joining(":"));
        return own + ":" + System.getenv().getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    }
}
