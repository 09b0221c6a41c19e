package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.cri.network.BridgeDevice;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Removes what an engine leaves outside and below its directory, in whatever state it is:
 * containers that run, an engine that was killed, a directory that is half gone.
 */
record EngineUninstaller(EngineDirectoryLayout files) {

    private static final Path CNI_STATE = Path.of("/var/lib/cni");
    private static final Path SHIMS = Path.of("/run/containerd");
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    /** What containerd calls the containers of its CRI. */
    private static final String NAMESPACE = "k8s.io";

    /** What a cluster on Docker keeps in the directory, too. */
    private static final Set<String> OF_ANY_ENGINE =
            Set.of(EngineDirectoryLayout.PULL_RECORDS, EngineDirectoryLayout.TOOLS, EngineDirectoryLayout.UPDATE);

    void run() throws IOException {
        var names =
                children(files.directory()).stream()
                        .map(each -> each.getFileName().toString())
                        .toList();
        if (!names.isEmpty() && OF_ANY_ENGINE.containsAll(names)) {
            FileTrees.delete(files.directory()); // needs no root
            return;
        }
        new ContainerdProcess(files).stop();
        killContainers();
        removeShimSockets();
        HostMounts.detachBelow(files.directory());
        removeNetwork();
        removeCgroups();
        PodCidrAllocator.ofMachine().release(files);
        FileTrees.delete(files.directory());
    }

    /** A shim ends its container's processes only when it is asked; they are its children. */
    private void killContainers() {
        for (var shim : ContainerdProcess.having("-address", files.socket().toString())) {
            var processes = Stream.concat(shim.descendants(), Stream.of(shim)).toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            processes.forEach(ContainerdProcess::ended);
        }
    }

    /** They lie at a fixed place; each shim notes its own beside its container. */
    private void removeShimSockets() throws IOException {
        var tasks = files.state().resolve("io.containerd.runtime.v2.task").resolve(NAMESPACE);
        for (var task : children(tasks)) {
            var address = task.resolve("address");
            if (Files.exists(address)) {
                var socket = Files.readString(address).replaceFirst("^unix://", "");
                if (socket.startsWith(SHIMS + "/")) {
                    Files.deleteIfExists(Path.of(socket));
                }
            }
        }
        removeIfEmpty(SHIMS.resolve("s"));
        removeIfEmpty(SHIMS);
    }

    private void removeNetwork() throws IOException {
        var sandboxes =
                children(files.root().resolve("io.containerd.grpc.v1.cri/sandboxes")).stream()
                        .map(directory -> directory.getFileName().toString())
                        .toList();
        if (Files.exists(files.iptables())) {
            var rules = new IptablesCleaner(files.iptables());
            rules.removeDevice(files.bridge());
            rules.removePorts(sandboxes);
        }
        BridgeDevice.remove(files.bridge());
        forget(sandboxes);
    }

    /** CNI notes the result of each addition under the id of its sandbox. */
    private static void forget(List<String> sandboxes) throws IOException {
        for (var folder : List.of("results", "cache")) {
            for (var note : children(CNI_STATE.resolve(folder))) {
                if (sandboxes.stream().anyMatch(note.toString()::contains)) {
                    Files.deleteIfExists(note);
                }
            }
            removeIfEmpty(CNI_STATE.resolve(folder));
        }
        removeIfEmpty(CNI_STATE);
    }

    /** In version 1 each controller has a tree of its own; a group that is in use stays. */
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

    private static void removeIfEmpty(Path folder) throws IOException {
        try {
            Files.deleteIfExists(folder);
        } catch (DirectoryNotEmptyException e) {
            // Another engine of this machine uses it.
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var children = Files.list(folder)) {
            return children.toList();
        }
    }
}
