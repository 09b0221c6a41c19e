package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;
import dev.kaptan.service.concurrent.Futures;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future.State;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Pauses containers through containerd's {@code ctr}.
 *
 * @param ctr the command line that reaches the Pods of the engine at {@code socket}
 */
public record ContainerdFreezer(Path socket, List<String> ctr) implements ContainerFreezer {

    /** Returns the freezer of a containerd whose {@code ctr} is on the search path. */
    public static ContainerdFreezer at(Path socket) {
        return new ContainerdFreezer(
                socket, List.of("ctr", "-a", socket.toString(), "-n", "k8s.io"));
    }

    @Override
    public Map<String, State> states(Collection<String> podUids) throws IOException {
        if (podUids.isEmpty()) {
            return Map.of();
        }
        requireRunning();
        var query = new ArrayList<>(List.of("containers", "ls", "-q"));
        podUids.forEach(
                uid -> query.add("labels.\"%s\"==%s".formatted(RuntimeLabels.POD_UID, uid)));
        var states = new HashMap<String, State>();
        list(query).forEach(columns -> states.put(columns[0], State.STOPPED));
        if (!states.isEmpty()) {
            list(List.of("tasks", "ls"))
                    .forEach(columns ->
                            states.replace(columns[0], State.of(columns[columns.length - 1])));
        }
        return states;
    }

    private void requireRunning() throws IOException {
        if (Files.notExists(socket)) {
            throw new EngineStoppedException(socket);
        }
        try {
            SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
        } catch (ConnectException refused) {
            throw new EngineStoppedException(socket);
        }
    }

    /** Returns the columns of each line. */
    private Stream<String[]> list(List<String> arguments) throws IOException {
        var result = run(arguments);
        if (!result.succeeded()) {
            throw new IOException("cannot list the containers with ctr: " + result.reason());
        }
        return result.output().lines().map(line -> line.strip().split("\\s+"));
    }

    @Override
    public boolean setPaused(Collection<String> containers, boolean paused) {
        var all = new AtomicBoolean(true);
        Futures.forEachConcurrently(
                containers,
                id -> {
                    if (!run(List.of("tasks", paused ? "pause" : "resume", id)).succeeded()) {
                        all.set(false);
                    }
                });
        return all.get();
    }

    private ProcessResult run(List<String> arguments) {
        return Program.of(Stream.concat(ctr.stream(), arguments.stream()).toList()).run();
    }
}
