package dev.kaptan.runtime.embedded;

import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes everything that an engine leaves inside and outside its directory, in any state: with
 * running containers, after the engine was killed, or with a partly deleted directory.
 */
record EngineUninstaller(EngineDirectoryLayout files) {

    private static final Path CNI_STATE = Path.of("/var/lib/cni");
    private static final Path SHIMS = Path.of("/run/containerd");
    private static final Pattern SHIM_SOCKET = Pattern.compile(SHIMS + "/s/\\p{XDigit}+");
    private static final Pattern POD_NAMESPACE =
            Pattern.compile("\"(?:NetNSPath|path)\":\"(/var/run/netns/cni-[-0-9a-f]{36})\"");
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    /**
     * The entries of the engine directory that also exist when the cluster uses Docker instead of
     * containerd.
     */
    private static final Set<String> SHARED_WITH_DOCKER =
            Set.of(
                    EngineDirectoryLayout.PULL_RECORDS,
                    EngineDirectoryLayout.TOOLS,
                    EngineDirectoryLayout.UPDATE);

    void run() throws IOException {
        var names =
                children(files.directory()).stream()
                        .map(each -> each.getFileName().toString())
                        .toList();
        if (!names.isEmpty() && SHARED_WITH_DOCKER.containsAll(names)) {
            FileTrees.delete(files.directory()); // does not require root
            return;
        }
        new ContainerdProcess(files).stop();
        new ContainerdProcess(files).killContainers();
        removeShimSockets();
        removePodNamespaces();
        new NodeNetwork(files.directory()).remove();
        HostMounts.detachBelow(files.state());
        FileTrees.delete(files.state());
        HostMounts.detachBelow(files.directory());
        removeNetwork();
        removeCgroups();
        PodCidrAllocator.ofHost().release(files);
        FileTrees.delete(files.directory());
    }

    /**
     * Deletes this engine's shim sockets, which are outside its directory. A task names its socket
     * in {@code address}, or since containerd 2 in {@code bootstrap.json}.
     */
    private void removeShimSockets() throws IOException {
        for (var task : children(files.tasks())) {
            for (var file : List.of(task.resolve("address"), task.resolve("bootstrap.json"))) {
                var socket = SHIM_SOCKET.matcher(Files.exists(file) ? Files.readString(file) : "");
                if (socket.find()) {
                    Files.deleteIfExists(Path.of(socket.group()));
                }
            }
        }
        removeIfEmpty(SHIMS.resolve("s"));
        removeIfEmpty(SHIMS);
    }

    /**
     * Removes the network namespaces of this engine's sandboxes, which are among those of other
     * programs. The bundles name them, and so does the JSON in containerd's database.
     */
    private void removePodNamespaces() throws IOException {
        var records =
                Stream.concat(
                        Stream.of(files.root().resolve("io.containerd.metadata.v1.bolt/meta.db")),
                        children(files.tasks()).stream().map(task -> task.resolve("config.json")));
        for (var file : records.filter(Files::exists).toList()) {
            var found = POD_NAMESPACE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
            while (found.find()) {
                var namespace = Path.of(found.group(1));
                HostMounts.detachBelow(namespace);
                Files.deleteIfExists(namespace);
            }
        }
    }

    private void removeNetwork() throws IOException {
        var sandboxes =
                children(files.root().resolve("io.containerd.grpc.v1.cri/sandboxes")).stream()
                        .map(directory -> directory.getFileName().toString())
                        .toList();
        for (var program : List.of(files.iptables(), files.ip6tables())) {
            if (Files.exists(program)) {
                var rules = new IptablesCleaner(program);
                rules.removeDevice(files.bridge());
                rules.removePorts(sandboxes);
            }
        }
        BridgeDevice.remove(files.bridge());
        removeCniCache(sandboxes);
    }

    /** Deletes the cached CNI results of these sandboxes. */
    private static void removeCniCache(List<String> sandboxes) throws IOException {
        for (var dir : List.of("results", "cache")) {
            for (var note : children(CNI_STATE.resolve(dir))) {
                if (sandboxes.stream().anyMatch(note.toString()::contains)) {
                    Files.deleteIfExists(note);
                }
            }
            removeIfEmpty(CNI_STATE.resolve(dir));
        }
        removeIfEmpty(CNI_STATE);
    }

    /** Removes the engine's unused cgroups from every cgroup hierarchy. */
    private void removeCgroups() throws IOException {
        var trees = Stream.concat(Stream.of(CGROUPS), children(CGROUPS).stream()).toList();
        for (var tree : trees) {
            removeEmptyTree(tree.resolve(files.cgroup()));
        }
    }

    private static void removeEmptyTree(Path group) throws IOException {
        for (var child : children(group)) {
            if (Files.isDirectory(child)) {
                removeEmptyTree(child);
            }
        }
        var removed = group.toFile().delete();
    }

    private static void removeIfEmpty(Path dir) throws IOException {
        try {
            Files.deleteIfExists(dir);
        } catch (FileSystemException e) {
            // Keep the directory: another engine on this host uses it, or it is a mount point.
        }
    }

    static List<Path> children(Path dir) throws IOException {
        if (!Files.isDirectory(dir)) {
            return List.of();
        }
        try (var children = Files.list(dir)) {
            return children.toList();
        }
    }
}
