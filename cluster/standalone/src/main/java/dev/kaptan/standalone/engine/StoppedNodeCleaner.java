package dev.kaptan.standalone.engine;

import dev.kaptan.agent.cgroup.CgroupLayout;
import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.agent.host.HostCgroups;
import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.agent.worker.NodePodStopper;
import dev.kaptan.agent.worker.NodeStopMarker;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Stops or removes the containers, and removes the files, that the Pods of a stopped node left
 * behind.
 */
public record StoppedNodeCleaner(Path dataDirectory, String node) {

    private static final Duration GRACE = Duration.ofSeconds(2);

    /** The subdirectories of a node whose contents nothing would re-create. */
    private static final Map<String, String> USER_DATA =
            Map.of(
                    "volumes", "the volume",
                    "snapshots", "the VolumeSnapshot",
                    "manifests", "the static Pod manifest",
                    "seccomp", "the seccomp profile");

    private Path directory() {
        return new DataDirectoryLayout(dataDirectory).nodeDirectories().resolve(node);
    }

    /** Returns one instance for each node that has a directory. */
    public static List<StoppedNodeCleaner> allIn(Path dataDirectory) throws IOException {
        return DataDirectoryLayout.children(
                        new DataDirectoryLayout(dataDirectory).nodeDirectories())
                .stream()
                .map(node -> new StoppedNodeCleaner(dataDirectory, node))
                .toList();
    }

    /**
     * Stops the node's Pods within their grace periods. Their containers remain, with their logs
     * and exit codes. An agent that still runs needs the {@link #stopMarker}.
     *
     * @throws ContainerRuntimeException if the engine does not stop them all
     */
    public void stopPods(NodeEngine engine) throws IOException {
        var pods = podUids();
        try (var runtime = pods.isEmpty() ? null : engine.connect(directory())) {
            if (runtime != null) {
                new NodePodStopper(runtime, directory(), each -> isCniInstaller(engine, each))
                        .stop(pods);
                unmountWithoutRoot(runtime, pods);
            }
        }
    }

    /** Stops the Pods of several nodes in parallel. */
    public static void stopPods(NodeEngine engine, List<StoppedNodeCleaner> nodes)
            throws IOException {
        try {
            Futures.forEachConcurrently(
                    nodes,
                    node -> {
                        try {
                            node.stopPods(engine);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Stops the Pods of nodes whose agents run, and marks the nodes until this process exits. */
    public static void stopServedPods(NodeEngine engine, List<StoppedNodeCleaner> nodes)
            throws IOException {
        try {
            for (var node : nodes) {
                node.stopMarker().set();
            }
        } finally {
            stopPods(engine, nodes);
            stopPods(engine, nodes); // those that were starting
        }
    }

    public NodeStopMarker stopMarker() {
        return new NodeStopMarker(directory());
    }

    /** Only the engine can undo the mounts that it has made for an ordinary user. */
    private void unmountWithoutRoot(ContainerRuntime runtime, Set<String> pods) throws IOException {
        try (var helper = HelperContainerHostAccess.forVolumes(runtime, directory())) {
            for (var uid : helper == null ? Set.<String>of() : pods) {
                HostMounts.unmountBelow(directory().resolve("pods").resolve(uid), helper);
            }
        }
    }

    /** On SIGTERM it would remove its plugin, and the next start would run Pods without that. */
    private boolean isCniInstaller(NodeEngine engine, Container container) {
        return engine instanceof NodeEngine.Embedded embedded
                && EmbeddedEngine.isCniInstaller(embedded.directory(), node, container.id());
    }

    /** Removes the containers of several nodes in parallel. */
    public static void removeFrom(NodeEngine engine, List<StoppedNodeCleaner> nodes)
            throws IOException {
        var pods = new HashMap<StoppedNodeCleaner, Set<String>>();
        for (var node : nodes) {
            pods.put(node, node.podUids());
        }
        Futures.forEachConcurrently(
                pods.entrySet(), each -> each.getKey().remove(engine, each.getValue()));
    }

    /** Removes the containers. If the engine does not respond, prints a warning and leaves them. */
    public void removeFrom(NodeEngine engine) throws IOException {
        remove(engine, podUids());
    }

    /** Identifies the Pods, because another cluster may have a node of this name on the engine. */
    private Set<String> podUids() throws IOException {
        return Set.copyOf(DataDirectoryLayout.children(directory().resolve("pods")));
    }

    /**
     * Removes the containers of some Pods as a power failure ends them: no process gets to react.
     *
     * @param selected tests a Pod's UID
     * @throws ContainerRuntimeException if the engine does not remove them all
     */
    public void kill(NodeEngine engine, Predicate<String> selected) throws IOException {
        var pods = podUids().stream().filter(selected).collect(Collectors.toSet());
        try (var runtime = pods.isEmpty() ? null : engine.connect(directory())) {
            if (runtime != null) {
                removeContainers(runtime, pods, Duration.ZERO);
                unmountWithoutRoot(runtime, pods);
                try {
                    removeSandboxes(runtime, pods);
                } catch (ContainerRuntimeException e) {
                    // A CNI plugin may need the API server. The agent then completes it.
                    System.err.println(
                            "kaptan: failed to remove a sandbox of "
                                    + node
                                    + ": "
                                    + e.getMessage());
                }
            }
        }
    }

    private void remove(NodeEngine engine, Set<String> pods) {
        try (var runtime = engine.connect(directory())) {
            if (runtime != null) {
                removeAll(runtime, pods);
                unmountWithoutRoot(runtime, pods);
                if (engine instanceof NodeEngine.Docker) { // the embedded engine removes its own
                    HostCgroups.remove(runtime, CgroupLayout.ofDataDir(directory()).root());
                }
            }
        } catch (ContainerRuntimeException | IOException e) {
            System.err.println(
                    "kaptan: failed to remove the containers of " + node + ": " + e.getMessage());
        }
    }

    /**
     * Returns a message if {@link #deleteFiles} would delete a user's data. It reads the disk,
     * because retained data outlives its API objects.
     */
    public Optional<String> findUserData() throws IOException {
        for (var kind : new TreeMap<>(USER_DATA).entrySet()) {
            var parent = directory().resolve(kind.getKey());
            for (var name : DataDirectoryLayout.children(parent)) {
                if (!name.startsWith(".")) { // such as an unfinished copy
                    return Optional.of(
                            "%s in %s would be lost; delete it first"
                                    .formatted(kind.getValue(), parent.resolve(name)));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Deletes the node's directory. Unmounts everything below it first, so that mounted host files
     * are not deleted.
     */
    public void deleteFiles() throws IOException {
        HostMounts.unmountBelow(directory());
        SafeTreeRemover.remove(new DataDirectoryLayout(dataDirectory).nodeDirectories(), node);
    }

    /** Removes the Pods in parallel; the runtime limits the concurrent calls. */
    static void removeAll(ContainerRuntime runtime, Set<String> pods) {
        removeContainers(runtime, pods, GRACE);
        removeSandboxes(runtime, pods);
    }

    private static void removeContainers(
            ContainerRuntime runtime, Set<String> pods, Duration grace) {
        Futures.forEachConcurrently(
                containersOf(runtime, pods),
                container -> {
                    runtime.stopContainer(container.id(), grace);
                    runtime.removeContainer(container.id());
                });
    }

    private static void removeSandboxes(ContainerRuntime runtime, Set<String> pods) {
        Futures.forEachConcurrently(
                sandboxesOf(runtime, pods),
                sandbox -> {
                    runtime.stopSandbox(sandbox.id());
                    runtime.removeSandbox(sandbox.id());
                });
    }

    private static List<Container> containersOf(ContainerRuntime runtime, Set<String> pods) {
        return runtime.containers().stream()
                .filter(each -> pods.contains(each.pod().uid()))
                .toList();
    }

    private static List<Sandbox> sandboxesOf(ContainerRuntime runtime, Set<String> pods) {
        return runtime.sandboxes().stream()
                .filter(each -> pods.contains(each.pod().uid()))
                .toList();
    }
}
