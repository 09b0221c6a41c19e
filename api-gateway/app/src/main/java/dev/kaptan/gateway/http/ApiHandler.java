package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.webhook.WebhookLatencyTracker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.fairshare.FairShareLimiter;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.http.ClientDisconnectDetector;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Handles all API paths: passes each request to the engine and writes its response. */
public final class ApiHandler implements HttpRequestHandler {

    /** Responses below this size skip the memory budget; the concurrency limit bounds them. */
    private static final int COUNTED_FROM_BYTES = 16 * 1024;

    private static final int RETRY_AFTER_SECONDS = 1;

    private final Supplier<ApiServer> engine;
    private final Function<HttpServletRequest, User> users;
    private final NodeStreamHandler nodes;
    private final ProxyHandler proxyHandler;
    private final ExtensionProxyHandler extensions;
    private final LongRunningTracker longRunning;
    private final FairShareLimiter requestMemory;
    private final FairShareLimiter responseMemory;

    /**
     * Creates the handler.
     *
     * @param requestMemory the memory budget in bytes for all request bodies
     * @param responseMemory the memory budget in bytes for all responses until they are written
     */
    public ApiHandler(
            Supplier<ApiServer> engine,
            Function<HttpServletRequest, User> users,
            NodeStreamHandler nodes,
            ProxyHandler proxyHandler,
            ExtensionProxyHandler extensions,
            LongRunningTracker longRunning,
            FairShareLimiter requestMemory,
            FairShareLimiter responseMemory) {
        this.engine = engine;
        this.users = users;
        this.nodes = nodes;
        this.proxyHandler = proxyHandler;
        this.extensions = extensions;
        this.longRunning = longRunning;
        this.requestMemory = requestMemory;
        this.responseMemory = responseMemory;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ApiResponse reply = serve(request);
        if (!(reply instanceof ApiResponse.Document)) {
            AuditBodyRecorder.of(request)
                    .recordStreamStart(WebSocketProtocols.isUpgradeRequest(request) ? 101 : 200);
        }
        switch (reply) {
            case ApiResponse.Document document -> write(document, request, response);
            case ApiResponse.Watch watch -> watch(watch, request, response);
            case ApiResponse.NodeStream stream -> nodes.connect(stream, request, response);
            case ApiResponse.Proxy proxy -> proxyHandler.forward(proxy, request, response);
            case ApiResponse.ExtensionServer server ->
                    extensions.forward(server, users.apply(request), request, response);
        }
    }

    /**
     * Writes a response, or fails with 429 if the memory budget for responses is used up. The
     * budget is needed because a response stays in memory until a slow client has read it.
     */
    private void write(
            ApiResponse.Document document, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        AuditBodyRecorder.of(request).recordResponse(document);
        long memory = document.content().memory();
        if (memory < COUNTED_FROM_BYTES) {
            DocumentResponseWriter.write(document, request, response);
            return;
        }
        String user = users.apply(request).name();
        if (!responseMemory.tryAcquire(user, memory)) {
            throw ApiException.tooManyRequests(
                    "Responses in progress are using too much memory, please try again later or"
                            + " request fewer objects at a time.",
                    RETRY_AFTER_SECONDS);
        }
        try {
            DocumentResponseWriter.write(document, request, response);
        } finally {
            responseMemory.release(user, memory);
        }
    }

    private ApiResponse serve(HttpServletRequest request) {
        User user = users.apply(request);
        try (var body = new BoundedRequestBody(request, user.name(), requestMemory)) {
            var requested = apiRequest(request, user, body);
            return WebhookLatencyTracker.during(
                    RequestContext.of(request).waitNanos()::add,
                    () -> engine.get().serve(requested));
        }
    }

    private static ApiRequest apiRequest(
            HttpServletRequest request, User user, BoundedRequestBody body) {
        var requestContext = RequestContext.of(request);
        String contentType = header(request.getContentType(), "");
        return new ApiRequest(
                request.getMethod(),
                requestContext.info(),
                requestContext.query(),
                header(request.getHeader("Accept"), "*/*"),
                contentType,
                header(request.getHeader("User-Agent"), ""),
                user,
                () -> {
                    byte[] read = body.read();
                    AuditBodyRecorder.of(request).recordRequestBody(read, contentType);
                    return read;
                });
    }

    private static String header(@Nullable String value, String fallback) {
        return value == null ? fallback : value;
    }

    private void watch(
            ApiResponse.Watch watch, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        FlowControlSeat.release(request);
        var running = longRunning.begin(RequestContext.of(request).info());
        if (WebSocketProtocols.isUpgradeRequest(request)) {
            WebSocketWatch.upgrade(watch, request, response, running::end);
            return;
        }
        try (var disconnectDetector =
                ClientDisconnectDetector.of(request, Thread.currentThread()::interrupt)) {
            HttpWatchWriter.write(watch, response);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the client disconnected or the server is stopping");
        } finally {
            running.end();
            // Clear the interrupt, because the thread goes on to serve other requests of the
            // connection.
            Thread.interrupted();
        }
    }

    /** Connects clients to kubelet streams. */
    @FunctionalInterface
    public interface NodeStreamHandler {
        void connect(
                ApiResponse.NodeStream stream,
                HttpServletRequest request,
                HttpServletResponse response)
                throws IOException;
    }

    /** Proxies requests to other servers. */
    @FunctionalInterface
    public interface ProxyHandler {
        void forward(
                ApiResponse.Proxy target, HttpServletRequest request, HttpServletResponse response)
                throws IOException;
    }

    /** Proxies requests to extension API servers on behalf of their users. */
    @FunctionalInterface
    public interface ExtensionProxyHandler {
        void forward(
                ApiResponse.ExtensionServer server,
                User user,
                HttpServletRequest request,
                HttpServletResponse response)
                throws IOException;
    }
}
