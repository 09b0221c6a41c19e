package dev.kaptan.agent.boot.server;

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
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Serves {@code /containerLogs}, which returns or streams the log of a container. */
@RestController
final class LogEndpoint {
    private static final Logger log = LoggerFactory.getLogger(LogEndpoint.class);

    private final ContainerResolver targets;
    private final ContainerRuntime runtime;

    LogEndpoint(ContainerResolver targets, ContainerRuntime runtime) {
        this.targets = targets;
        this.runtime = runtime;
    }

    @GetMapping("/containerLogs/{namespace}/{pod}/{container}")
    void logs(
            @PathVariable String namespace,
            @PathVariable String pod,
            @PathVariable String container,
            @RequestParam(defaultValue = "false") boolean follow,
            @RequestParam(defaultValue = "false") boolean previous,
            @RequestParam(defaultValue = "false") boolean timestamps,
            @RequestParam(required = false) @Nullable Long tailLines,
            @RequestParam(required = false) @Nullable Long limitBytes,
            @RequestParam(required = false) @Nullable Long sinceSeconds,
            @RequestParam(required = false) @Nullable String sinceTime,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        var target = targets.forLogs(namespace, pod, container, previous);
        var since = since(sinceSeconds, sinceTime);
        response.setContentType("text/plain");
        response.flushBuffer();
        var out = response.getOutputStream();
        var options = new LogOptions(follow && !previous, timestamps, since, tailLines, limitBytes);
        try (var disconnectDetector =
                ClientDisconnectDetector.of(
                        ServletContextRequest.getServletContextRequest(request),
                        Thread.currentThread()::interrupt)) {
            runtime.readLogs(
                    target.container().id(),
                    options,
                    (bytes, stream) -> {
                        out.write(bytes);
                        out.flush();
                    });
        } catch (InterruptedException e) {
            log.debug("The client stopped reading the log of {}/{}", namespace, pod);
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

    @ExceptionHandler
    ResponseEntity<String> handleNoSuchTarget(PodOrContainerLookupException e) {
        return ResponseEntity.status(e.status()).body(e.getMessage());
    }
}
