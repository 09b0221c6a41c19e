package dev.kaptan.standalone.supervisor;

import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists and pauses the containers of a cluster's Pods, through {@code docker} or {@code ctr}. */
public record PodContainers(DataDirectoryLayout layout) {
    private static final String UID_LABEL = "io.kubernetes.pod.uid";

    /** Returns the IDs of the Pods' containers that run and are not paused. */
    public Set<String> running(Collection<String> podUids) throws IOException {
        return find(podUids, "running");
    }

    /** Resumes the Pods' paused containers, if their engine is reachable. */
    void resumeAll(Collection<String> podUids) throws InterruptedIOException {
        try {
            setPaused(find(podUids, "paused"), false);
        } catch (InterruptedIOException interrupted) {
            throw interrupted;
        } catch (IOException unreachable) {
            // The cluster must still resume or stop if its engine is gone.
        }
    }

    private Set<String> find(Collection<String> uids, String state) throws IOException {
        if (uids.isEmpty() || ClusterMetadata.read(layout.directory()).isSimulated()) {
            return Set.of();
        }
        return dockerHost() == null ? findOnContainerd(uids, state) : findOnDocker(uids, state);
    }

    private Set<String> findOnDocker(Collection<String> uids, String state) throws IOException {
        var format = "--format={{.ID}} {{.Label \"" + UID_LABEL + "\"}}";
        return list(docker("ps", "--filter=status=" + state, format))
                .filter(columns -> columns.length == 2 && uids.contains(columns[1]))
                .map(columns -> columns[0])
                .collect(Collectors.toSet());
    }

    private Set<String> findOnContainerd(Collection<String> uids, String state) throws IOException {
        if (!Files.exists(layout.engine().resolve("c.sock"))) {
            return Set.of();
        }
        var query = new ArrayList<>(ctr("containers", "ls", "-q"));
        uids.forEach(uid -> query.add("labels.\"%s\"==%s".formatted(UID_LABEL, uid)));
        var ids = list(query).map(columns -> columns[0]).collect(Collectors.toSet());
        return ids.isEmpty()
                ? ids
                : list(ctr("tasks", "ls"))
                        .filter(columns -> columns[columns.length - 1].equalsIgnoreCase(state))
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

    /** Returns whether it succeeded for all containers. */
    public boolean setPaused(Collection<String> containers, boolean paused) {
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

    private @Nullable String dockerHost() {
        return ClusterMetadata.read(layout.directory()).dockerHost();
    }

    private List<String> ctr(String... arguments) {
        return EmbeddedEngine.ctrCommand(layout.engine(), arguments);
    }

    private List<String> docker(String... arguments) {
        return Stream.concat(
                        Stream.of("docker", "-H", String.valueOf(dockerHost())),
                        Stream.of(arguments))
                .toList();
    }

    private static ProcessResult run(List<String> command) throws IOException {
        try {
            return Program.of(command).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + command.getFirst());
        }
    }
}
