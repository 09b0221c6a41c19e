package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.service.http.ClientDisconnectDetector;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Serves {@code /containerLogs}, which returns or streams the log of a container. */
final class LogEndpoint {
    private static final Logger log = LoggerFactory.getLogger(LogEndpoint.class);

    private static final long FLUSH_MILLIS = 5;

    private final ContainerResolver targets;
    private final ContainerRuntime runtime;
    private final Executor flushDelay;

    LogEndpoint(ContainerResolver targets, ContainerRuntime runtime, Executor threads) {
        this.targets = targets;
        this.runtime = runtime;
        this.flushDelay =
                CompletableFuture.delayedExecutor(FLUSH_MILLIS, TimeUnit.MILLISECONDS, threads);
    }

    /**
     * @param path the segments {@code containerLogs}, namespace, Pod and container
     */
    void serve(List<String> path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var query = new QueryParameters(request.getQueryString());
        boolean previous = query.flag("previous");
        var options =
                new LogOptions(
                        query.flag("follow") && !previous,
                        query.flag("timestamps"),
                        since(query.number("sinceSeconds"), query.first("sinceTime")),
                        query.number("tailLines"),
                        query.number("limitBytes"));
        var target = targets.forLogs(path.get(1), path.get(2), path.get(3), previous);
        response.setContentType("text/plain");
        response.flushBuffer();
        try (var disconnectDetector =
                        ClientDisconnectDetector.of(
                                ServletContextRequest.getServletContextRequest(request),
                                Thread.currentThread()::interrupt);
                var out = new DelayedFlushStream(response.getOutputStream(), flushDelay)) {
            runtime.readLogs(target.container().id(), options, (bytes, stream) -> out.write(bytes));
        } catch (InterruptedException e) {
            log.debug("The client stopped reading the log of {}/{}", path.get(1), path.get(2));
        }
    }

    private static @Nullable Instant since(@Nullable Long seconds, @Nullable String time) {
        if (seconds != null) {
            return Instant.now().minusSeconds(seconds);
        }
        try {
            return time == null ? null : Instant.parse(time);
        } catch (DateTimeParseException e) {
            throw PodOrContainerLookupException.badRequest(
                    "sinceTime '%s' is not an RFC 3339 time".formatted(time));
        }
    }
}
