package dev.kaptan.runtime.embedded;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The paths of the programs that make up an engine.
 *
 * @param plugins the directory of the CNI plugins
 * @param directories the directories of the other programs, which containerd finds by name
 */
record EngineBinaries(
        Path containerd, Path ctr, Path runc, Path iptables, Path plugins, List<Path> directories) {

    private static final int MAX_SEARCH_DEPTH = 5;

    /** The directories in which distributions and the CNI project install plugins. */
    private static final List<Path> HOST_PLUGIN_DIRECTORIES =
            List.of(Path.of("/opt/cni/bin"), Path.of("/usr/lib/cni"), Path.of("/usr/libexec/cni"));

    EngineBinaries {
        directories = List.copyOf(directories);
    }

    /** Finds the programs anywhere inside a directory; iptables may come from the host. */
    static Optional<EngineBinaries> below(Path directory) {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (var files = Files.walk(directory, MAX_SEARCH_DEPTH)) {
            return findIn(files.filter(Files::isDirectory).toList(), hostDirectories());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Finds the programs that are installed on the host. */
    static Optional<EngineBinaries> installed() {
        return findIn(
                Stream.concat(hostDirectories().stream(), HOST_PLUGIN_DIRECTORIES.stream())
                        .toList(),
                List.of());
    }

    static boolean hostHasIptables() {
        return hostHas("iptables");
    }

    static boolean hostHas(String program) {
        return find(program, hostDirectories()) != null;
    }

    /** Returns the path of a program in a directory or on the host, or else just its name. */
    static String program(String name, Path first) {
        return Objects.toString(
                find(name, Stream.concat(Stream.of(first), hostDirectories().stream()).toList()),
                name);
    }

    private static List<Path> hostDirectories() {
        var path = System.getenv().getOrDefault("PATH", "");
        return Stream.concat(Stream.of(path.split(":")), Stream.of("/usr/sbin", "/sbin"))
                .filter(dir -> dir.startsWith("/"))
                .distinct()
                .map(Path::of)
                .toList();
    }

    private static Optional<EngineBinaries> findIn(List<Path> directories, List<Path> more) {
        var containerd = find("containerd", directories);
        var shim = find("containerd-shim-runc-v2", directories);
        var ctr = find("ctr", directories);
        var runc = find("runc", directories);
        var bridge =
                find("bridge", directories.stream().filter(EngineBinaries::hasPlugins).toList());
        var iptables =
                find("iptables", Stream.concat(more.stream(), directories.stream()).toList());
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
                        .map(EngineBinaries::directoryOf)
                        .distinct()
                        .toList();
        return Optional.of(
                new EngineBinaries(containerd, ctr, runc, iptables, directoryOf(bridge), found));
    }

    /**
     * Returns whether the directory has all required CNI plugins, and not just a program named
     * {@code bridge}.
     */
    private static boolean hasPlugins(Path dir) {
        return Stream.of("bridge", "host-local", "portmap", "loopback")
                .allMatch(plugin -> Files.isExecutable(dir.resolve(plugin)));
    }

    private static @Nullable Path find(String name, List<Path> directories) {
        return directories.stream()
                .map(dir -> dir.resolve(name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElse(null);
    }

    private static Path directoryOf(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    EngineBinaries withRunc(Path other) {
        return new EngineBinaries(containerd, ctr, other, iptables, plugins, directories);
    }

    /** Returns the {@code PATH} for containerd and its child processes. */
    String searchPath() {
        var own = directories.stream().map(Path::toString).collect(Collectors.joining(":"));
        return own + ":" + System.getenv().getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    }
}
