package dev.kaptan.standalone.run;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.ControlServer;
import dev.kaptan.standalone.supervisor.ControlSocket;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Queues the requests that commands send to the cluster's control socket. */
final class ControlRequestQueue implements AutoCloseable {

    /**
     * A request whose client is waiting for the response.
     *
     * @param action {@code save}, {@code save-objects}, {@code load} or {@code load-and-discard}
     *     for a snapshot, {@code open} to let other control plane nodes join, or {@code sync} to
     *     wait for the earlier requests
     * @param name the name of the snapshot; empty for the other actions
     */
    record Request(
            String action,
            String name,
            Consumer<String> progress,
            CompletableFuture<String> response) {
        /** Sends a line to the client. The request goes on if that has been killed. */
        void warn(String line) {
            try {
                progress.accept(line);
            } catch (UncheckedIOException disconnected) {
                // It gets no response either.
            }
        }

        void succeed(String message) {
            response.complete(message);
        }

        void reject(Exception reason) {
            response.completeExceptionally(reason);
        }
    }

    private final BlockingQueue<Request> queue;
    private final ControlServer server;

    private ControlRequestQueue(BlockingQueue<Request> queue, ControlServer server) {
        this.queue = queue;
        this.server = server;
    }

    /**
     * Listens on the control socket. The caller must hold the data directory's lock.
     *
     * @param queries the handlers of requests that do not wait in the queue, by their action
     */
    static ControlRequestQueue listen(
            DataDirectoryLayout layout, Map<String, ControlServer.Handler> queries)
            throws IOException {
        var queue = new LinkedBlockingQueue<Request>();
        ControlServer.Handler queued = (request, progress) -> submit(queue, request, progress);
        return new ControlRequestQueue(
                queue,
                ControlServer.start(
                        new ControlSocket(layout.clusterSocket()),
                        (request, progress) ->
                                queries.getOrDefault(request.getFirst(), queued)
                                        .handle(request, progress)));
    }

    private static List<String> submit(
            BlockingQueue<Request> queue, List<String> fields, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (!Set.of("save", "save-objects", "load", "load-and-discard", "open", "sync")
                .contains(fields.getFirst())) {
            throw new UserException(
                    "the cluster does not support the request " + fields.getFirst());
        }
        var request =
                new Request(
                        fields.getFirst(),
                        fields.size() > 1 ? fields.get(1) : "",
                        progress,
                        new CompletableFuture<>());
        queue.add(request);
        while (request.action().equals("sync")
                && !Deadline.in(Duration.ofSeconds(1))
                        .await(Duration.ofMillis(10), request.response()::isDone)) {
            progress.accept("Waiting until Kaptan has saved or loaded a snapshot.");
        }
        try {
            return List.of(request.response().get());
        } catch (ExecutionException e) {
            // CommandErrors also serves the supervisor, whose class path lacks fabric8.
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    cause instanceof KubernetesClientException
                            ? FailureMessage.of(cause)
                            : CommandErrors.describe(cause),
                    e);
        }
    }

    /** Returns the next request, or null if none arrives in time. */
    @Nullable Request await(Duration timeout) throws InterruptedException {
        return queue.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
