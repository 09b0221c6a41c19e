package dev.kaptan.standalone.volumes;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.lifecycle.CtrCommandLineBuilder;
import dev.kaptan.standalone.platform.ExternalPrograms;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The containers of the Pods that have a volume of this host's nodes. */
record VolumeUsers(DataDirectoryLayout layout) {

    private static final String UID_LABEL = "io.kubernetes.pod.uid";

    /** Lists the containers that are paused for a copy, so that a start can resume them. */
    private Path marker() {
        return layout.run().resolve("paused-for-copy");
    }

    private @Nullable String dockerHost() {
        return ClusterMetadata.read(layout.directory()).dockerHost();
    }

    private Set<String> pods(String node) throws IOException {
        var uids = new TreeSet<String>();
        var pods = layout.nodeDirectories().resolve(node).resolve("pods");
        for (var uid : DataDirectoryLayout.children(pods)) {
            try {
                if (usesVolumeOf(node, pods.resolve(uid).resolve("volumes/kubernetes.io~claim"))) {
                    uids.add(uid);
                }
            } catch (NoSuchFileException removed) {
                // The Pod has terminated meanwhile.
            }
        }
        return uids;
    }

    private static boolean usesVolumeOf(String node, Path claims) throws IOException {
        for (var name : DataDirectoryLayout.children(claims)) {
            var link = claims.resolve(name);
            if (Files.isSymbolicLink(link)
                    && Files.readSymbolicLink(link)
                            .resolveSibling("")
                            .endsWith(Path.of("nodes", node, "volumes"))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the IDs of the containers that run and are not paused. */
    Set<String> running() throws IOException {
        var uids = new HashSet<String>();
        for (var node : DataDirectoryLayout.children(layout.nodeDirectories())) {
            uids.addAll(pods(node));
        }
        if (uids.isEmpty() || ClusterMetadata.read(layout.directory()).isSimulated()) {
            return Set.of();
        }
        return dockerHost() == null ? runningOnContainerd(uids) : runningOnDocker(uids);
    }

    private Set<String> runningOnDocker(Set<String> uids) throws IOException {
        var format = "--format={{.ID}} {{.Label \"" + UID_LABEL + "\"}}";
        return list(docker("ps", "--filter=status=running", format))
                .filter(columns -> columns.length == 2 && uids.contains(columns[1]))
                .map(columns -> columns[0])
                .collect(Collectors.toSet());
    }

    private Set<String> runningOnContainerd(Set<String> uids) throws IOException {
        if (!Files.exists(layout.engine().resolve("c.sock"))) {
            return Set.of();
        }
        var query = new ArrayList<>(ctr("containers", "ls", "-q"));
        uids.forEach(uid -> query.add("labels.\"%s\"==%s".formatted(UID_LABEL, uid)));
        var ids = list(query).map(columns -> columns[0]).collect(Collectors.toSet());
        return ids.isEmpty()
                ? ids
                : list(ctr("tasks", "ls"))
                        .filter(columns -> columns[columns.length - 1].equals("RUNNING"))
                        .map(columns -> columns[0])
                        .filter(ids::contains)
                        .collect(Collectors.toSet());
    }

    /** Returns the columns of each line. An engine that is stopped runs no containers. */
    private static Stream<String[]> list(List<String> command) throws IOException {
        var result = run(command);
        if (result.succeeded()) {
            return result.output().lines().map(line -> line.strip().split("\\s+"));
        }
        if (Stream.of(
                        "Is the docker daemon running",
                        "if the daemon is running",
                        "failed to dial",
                        "connection refused")
                .anyMatch(result.output()::contains)) {
            return Stream.of();
        }
        throw new IOException("cannot list the containers: " + result.output().strip());
    }

    /** Returns false if a container could not be paused, for example because it has exited. */
    boolean pause(Set<String> containers) throws IOException {
        if (containers.isEmpty()) {
            return true;
        }
        DurableFiles.write(marker(), String.join("\n", containers));
        return setPaused(containers, true);
    }

    /** Resumes what {@link #pause} has paused, even in a process that has crashed since. */
    void resume() throws IOException {
        if (Files.exists(marker())) {
            setPaused(Files.readAllLines(marker()), false);
            Files.deleteIfExists(marker());
        }
    }

    /** Returns whether it succeeded for all containers. */
    private boolean setPaused(Collection<String> containers, boolean paused) {
        boolean onDocker = dockerHost() != null;
        var all = new AtomicBoolean(true);
        Futures.forEachConcurrently(
                containers,
                id -> {
                    var command =
                            onDocker
                                    ? docker(paused ? "pause" : "unpause", id)
                                    : ctr("tasks", paused ? "pause" : "resume", id);
                    try {
                        if (!run(command).succeeded()) {
                            all.set(false);
                        }
                    } catch (IOException interrupted) {
                        all.set(false);
                    }
                });
        return all.get();
    }

    /**
     * Removes the containers, which would keep the replaced directories mounted. The agent creates
     * new ones.
     */
    void remove() throws IOException {
        resume();
        if (running().isEmpty()) {
            return;
        }
        var engine =
                EngineSelector.forRemoval(
                        layout.directory(),
                        dockerHost() == null ? ClusterMetadata.EMBEDDED : dockerHost());
        for (var node : DataDirectoryLayout.children(layout.nodeDirectories())) {
            new StoppedNodeCleaner(layout.directory(), node).remove(engine, pods(node));
        }
        if (!running().isEmpty()) {
            throw new IOException("the containers that use the volumes could not be stopped");
        }
    }

    private List<String> ctr(String... arguments) {
        return new CtrCommandLineBuilder(layout).command(arguments);
    }

    private List<String> docker(String... arguments) {
        return Stream.concat(
                        Stream.of("docker", "-H", String.valueOf(dockerHost())),
                        Stream.of(arguments))
                .toList();
    }

    private static ExternalPrograms.Result run(List<String> command) throws IOException {
        try {
            return ExternalPrograms.run(command);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + command.getFirst());
        }
    }
}
