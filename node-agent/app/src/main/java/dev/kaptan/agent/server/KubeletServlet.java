package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.volume.ContainerLogLinker;
import dev.kaptan.agent.volume.NodeLogDirectory;
import dev.kaptan.service.inprocess.InProcessEndpoint.Response;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Routes the requests of the kubelet API, except {@code /healthz} and {@code /metrics}. */
public final class KubeletServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    /** The servlet's URL patterns. */
    public static final List<String> PATHS =
            List.of(
                    "/containerLogs/*",
                    "/exec/*",
                    "/attach/*",
                    "/portForward/*",
                    "/logs/*",
                    "/pods/*",
                    "/runningpods/*",
                    "/stats/summary",
                    "/metrics/resource",
                    "/metrics/cadvisor",
                    "/volumes/*",
                    "/snapshots/*",
                    "/run/*",
                    "/cri/*",
                    "/checkpoint/*",
                    "/configz",
                    "/debug/*");

    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);
    private static final Response NOT_FOUND = Response.text(404, "404 page not found");
    private static final Response NOT_ALLOWED = Response.text(405, "Method Not Allowed");

    private final transient KubeletApiSources sources;
    private final transient LogEndpoint logs;
    private final transient NodeLogsEndpoint nodeLogs;
    private final transient PodsEndpoint pods;
    private final transient SpdyEndpoint spdy;
    private final transient WebSocketEndpoint webSockets;

    public KubeletServlet(KubeletApiSources sources) {
        this.sources = sources;
        var targets = new ContainerResolver(sources.pods, sources.view, SYNC_TIMEOUT);
        logs = new LogEndpoint(targets, sources.runtime, sources.threads);
        nodeLogs =
                new NodeLogsEndpoint(
                        sources.view,
                        new ContainerLogLinker(
                                NodeLogDirectory.of(sources.properties.dataDir()),
                                sources.runtime::logFile));
        pods = new PodsEndpoint(sources.pods, sources.view);
        spdy = new SpdyEndpoint(targets, sources.runtime, sources.threads);
        webSockets =
                new WebSocketEndpoint(targets, sources.runtime, sources.threads, sources.terminals);
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Response result;
        try {
            result = route(request, response);
        } catch (PodOrContainerLookupException e) {
            result = Response.text(e.status(), String.valueOf(e.getMessage()));
        }
        if (result != null) {
            response.setStatus(result.code());
            response.setContentType(result.contentType());
            response.setContentLength(result.body().length);
            response.getOutputStream().write(result.body());
        }
    }

    /** Returns null if a stream has taken over the response. */
    private @Nullable Response route(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var path = List.of(request.getRequestURI().substring(1).split("/"));
        return switch (path.getFirst()) {
            case "containerLogs", "exec", "attach" ->
                    path.size() == 4 ? stream(path, request, response) : NOT_FOUND;
            case "portForward" -> path.size() == 3 ? stream(path, request, response) : NOT_FOUND;
            case "logs" -> nodeLogs(path, request, response);
            case "volumes", "snapshots" -> provision(request);
            case "run", "cri", "checkpoint", "configz", "debug" ->
                    unsupported(request.getRequestURI());
            default -> isRead(request) ? document(String.join("/", path)) : NOT_ALLOWED;
        };
    }

    private @Nullable Response stream(
            List<String> path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        boolean isLog = path.getFirst().equals("containerLogs");
        boolean isSpdy = !isLog && SpdyEndpoint.isRequested(request);
        if (!isSpdy && !isRead(request)) {
            return NOT_ALLOWED;
        }
        if (isLog) {
            logs.serve(path, request, response);
        } else if (path.getFirst().equals("portForward")) {
            if (isSpdy) {
                spdy.portForward(path.get(1), path.get(2), request, response);
            } else {
                webSockets.portForward(path.get(1), path.get(2), request);
            }
        } else {
            var command = ExecRequest.of(path, new QueryParameters(request.getQueryString()));
            if (isSpdy) {
                spdy.command(command, request, response);
            } else {
                webSockets.command(command, request);
            }
        }
        return null;
    }

    private @Nullable Response nodeLogs(
            List<String> path, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (new QueryParameters(request.getQueryString()).first("query") != null) {
            return unsupported("log queries");
        }
        return isRead(request)
                ? nodeLogs.serve(String.join("/", path.subList(1, path.size())), response)
                : NOT_ALLOWED;
    }

    private static boolean isRead(HttpServletRequest request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    }

    private Response document(String path) {
        return switch (path) {
            case "pods" -> Response.json(pods.bound().getBytes(StandardCharsets.UTF_8));
            case "runningpods" -> Response.json(pods.running().getBytes(StandardCharsets.UTF_8));
            case "stats/summary" -> sources.summary();
            case "metrics/resource" -> Response.text(200, sources.stats.resource());
            case "metrics/cadvisor" -> Response.text(200, sources.stats.cadvisor());
            default -> NOT_FOUND;
        };
    }

    private Response provision(HttpServletRequest request) {
        var query = request.getQueryString();
        var target = URI.create(request.getRequestURI() + (query == null ? "" : "?" + query));
        return Objects.requireNonNullElse(
                sources.volumes.handle(request.getMethod(), target), NOT_FOUND);
    }

    /** Responds with 501 instead of 404 to kubelet endpoints that this agent does not support. */
    private static Response unsupported(String path) {
        int code = HttpServletResponse.SC_NOT_IMPLEMENTED;
        var status =
                Map.of(
                        "kind", "Status",
                        "apiVersion", "v1",
                        "status", "Failure",
                        "reason", "NotImplemented",
                        "message", "the node agent does not support " + path,
                        "code", code);
        return new Response(
                code, "application/json", JsonMapper.shared().writeValueAsBytes(status));
    }
}
