package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.extension.webhook.WebhookLatencyTracker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.fairshare.FairShareLimiter;
import dev.kaptan.service.http.ClientDisconnectDetector;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Function;
import java.util.function.Supplier;

/** The whole API tree: hands each request to the engine and carries its answer out. */
public final class ApiHandler implements HttpRequestHandler {

    /** Smaller answers are bounded by the number of requests. */
    private static final int COUNTED_FROM_BYTES = 16 * 1024;

    private static final int RETRY_AFTER_SECONDS = 1;

    private final Supplier<ApiServer> engine;
    private final Function<HttpServletRequest, User> users;
    private final NodeStreamHandler nodes;
    private final ProxyHandler proxies;
    private final ExtensionProxyHandler extensions;
    private final LongRunningTracker longRunning;
    private final FairShareLimiter bodies;
    private final FairShareLimiter answers;

    /**
     * @param bodies bytes of memory that all request bodies share
     * @param answers bytes of memory that all answers share until they are written
     */
    public ApiHandler(
            Supplier<ApiServer> engine,
            Function<HttpServletRequest, User> users,
            NodeStreamHandler nodes,
            ProxyHandler proxies,
            ExtensionProxyHandler extensions,
            LongRunningTracker longRunning,
            FairShareLimiter bodies,
            FairShareLimiter answers) {
        this.engine = engine;
        this.users = users;
        this.nodes = nodes;
        this.proxies = proxies;
        this.extensions = extensions;
        this.longRunning = longRunning;
        this.bodies = bodies;
        this.answers = answers;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ApiResponse answer = serve(request);
        if (!(answer instanceof ApiResponse.Document)) {
            AuditBodyRecorder.of(request).streams(WebSocketProtocols.upgradeAsked(request) ? 101 : 200);
        }
        switch (answer) {
            case ApiResponse.Document document -> write(document, request, response);
            case ApiResponse.Watch watch -> watch(watch, request, response);
            case ApiResponse.NodeStream stream -> nodes.connect(stream, request, response);
            case ApiResponse.Proxy proxy -> proxies.pass(proxy, request, response);
            case ApiResponse.ExtensionServer server ->
                    extensions.pass(server, users.apply(request), request, response);
        }
    }

    /** A client that does not read holds its answer: all of them together have a bound. */
    private void write(
            ApiResponse.Document document, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        AuditBodyRecorder.of(request).answered(document);
        long memory = document.content().memory();
        if (memory < COUNTED_FROM_BYTES) {
            DocumentResponseWriter.write(document, request, response);
            return;
        }
        String user = users.apply(request).name();
        if (!answers.tryTake(user, memory)) {
            throw ApiException.tooManyRequests(
                    "Too much memory is taken by answers that are being written, please try again"
                            + " later or ask for fewer objects at a time.",
                    RETRY_AFTER_SECONDS);
        }
        try {
            DocumentResponseWriter.write(document, request, response);
        } finally {
            answers.giveBack(user, memory);
        }
    }

    private ApiResponse serve(HttpServletRequest request) {
        User user = users.apply(request);
        try (var body = new BoundedRequestBody(request, user.name(), bodies)) {
            var asked = apiRequest(request, user, body);
            return WebhookLatencyTracker.during(
                    RequestContext.of(request).waited()::add, () -> engine.get().serve(asked));
        }
    }

    private static ApiRequest apiRequest(HttpServletRequest request, User user, BoundedRequestBody body) {
        var call = RequestContext.of(request);
        String contentType = header(request.getContentType(), "");
        return new ApiRequest(
                request.getMethod(),
                call.info(),
                call.query(),
                header(request.getHeader("Accept"), "*/*"),
                contentType,
                header(request.getHeader("User-Agent"), ""),
                user,
                () -> {
                    byte[] read = body.read();
                    AuditBodyRecorder.of(request).asked(read, contentType);
                    return read;
                });
    }

    private static String header(@Nullable String value, String otherwise) {
        return value == null ? otherwise : value;
    }

    private void watch(
            ApiResponse.Watch watch, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        FlowControlSeat.giveBack(request);
        var running = longRunning.begin(RequestContext.of(request).info());
        if (WebSocketProtocols.upgradeAsked(request)) {
            WebSocketWatch.upgrade(watch, request, response, running::end);
            return;
        }
        try (var departure = ClientDisconnectDetector.of(request, Thread.currentThread()::interrupt)) {
            HttpWatchWriter.write(watch, response);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("the client has gone or the server is stopping");
        } finally {
            running.end();
            // The thread goes on with other requests of the connection.
            Thread.interrupted();
        }
    }

    /** Connects clients with the streams of node agents. */
    @FunctionalInterface
    public interface NodeStreamHandler {
        void connect(
                ApiResponse.NodeStream stream,
                HttpServletRequest request,
                HttpServletResponse response)
                throws IOException;
    }

    /** Passes requests on to other servers. */
    @FunctionalInterface
    public interface ProxyHandler {
        void pass(
                ApiResponse.Proxy target, HttpServletRequest request, HttpServletResponse response)
                throws IOException;
    }

    /** Passes requests on to extension servers, in the name of their users. */
    @FunctionalInterface
    public interface ExtensionProxyHandler {
        void pass(
                ApiResponse.ExtensionServer server,
                User user,
                HttpServletRequest request,
                HttpServletResponse response)
                throws IOException;
    }
}
