package dev.kaptan.agent.server;

import dev.kaptan.agent.volume.ContainerLogLinker;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.service.inprocess.InProcessEndpoint.Response;

import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.stream.Collectors;

/**
 * Serves {@code /logs/}: the logs of the node's containers, at their paths in {@code /var/log}. A
 * path is looked up among the containers and never in the file system, so it cannot name another
 * file of the host.
 */
record NodeLogsEndpoint(RuntimePodCache view, ContainerLogLinker logs) {
    private static final Response NOT_FOUND = Response.text(404, "404 page not found");

    /**
     * Returns a directory listing, or null after it has sent a file.
     *
     * @param path relative to {@code /var/log}, without a trailing slash
     */
    @Nullable Response serve(String path, HttpServletResponse response) throws IOException {
        var files =
                logs.byPath(
                        view.all().values().stream()
                                .flatMap(pod -> pod.containers().stream())
                                .toList());
        var container = files.get(path);
        if (container != null) {
            try (var log = logs.open(container)) {
                response.setContentType("text/plain;charset=utf-8");
                response.setHeader("X-Content-Type-Options", "nosniff");
                log.transferTo(response.getOutputStream());
                return null;
            } catch (NoSuchFileException gone) {
                return NOT_FOUND;
            }
        }
        var directory = path.isEmpty() ? "" : path + "/";
        // Only names that need no escaping are listed.
        var links =
                files.keySet().stream()
                        .filter(file -> file.startsWith(directory) && file.matches("[\\w./-]+"))
                        .map(file -> file.substring(directory.length()).replaceFirst("/.*", "/"))
                        .distinct()
                        .map(name -> "<a href=\"%1$s\">%1$s</a>\n".formatted(name))
                        .collect(Collectors.joining());
        return links.isEmpty() && !path.isEmpty()
                ? NOT_FOUND
                : new Response(
                        200,
                        "text/html;charset=utf-8",
                        ("<pre>\n" + links + "</pre>\n").getBytes(StandardCharsets.UTF_8));
    }
}
