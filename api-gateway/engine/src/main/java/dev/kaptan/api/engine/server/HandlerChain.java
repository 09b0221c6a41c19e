package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.rest.write.HeapPressureLimit;
import dev.kaptan.api.engine.server.authentication.ImpersonationAuthorizer;
import dev.kaptan.api.engine.server.authentication.RequestAuthenticator;
import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.BoundedRequestBody;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.FairShareLimiter;
import dev.kaptan.api.engine.server.exchange.RequestContext;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.exchange.ResponseSender;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.engine.server.exchange.WebSocketProtocols;
import dev.kaptan.api.engine.server.flowcontrol.PriorityAndFairness;
import dev.kaptan.api.engine.server.metrics.RequestMetrics;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.webhook.WebhookLatencyTracker;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.Authorizer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * The steps that every request passes, whatever its transport. They read from top to bottom, in the
 * order of upstream's {@code DefaultBuildHandlerChain}. Thread-safe.
 */
public final class HandlerChain implements AutoCloseable {

    private static final int AUDIT_ID_LENGTH = 64;

    /** The maximum queue wait is the request timeout divided by this, as in upstream. */
    private static final int QUEUE_WAIT_DIVISOR = 4;

    /**
     * Request bodies get a small share of the heap, because they are several times larger when
     * decoded.
     */
    private static final int REQUEST_HEAP_DIVISOR = 16;

    private static final int RESPONSE_HEAP_DIVISOR = 8;
    private static final int GROWTH_HEAP_DIVISOR = 256;

    /**
     * Gives a backend's pages an opaque origin, without the web UI's storage or service workers. A
     * backend's own policies can only restrict them further.
     */
    private static final String BACKEND_SANDBOX =
            "sandbox allow-scripts allow-forms allow-popups allow-modals allow-downloads";

    private final Supplier<ApiServer> engine;
    private final RequestMetrics metrics;
    private final ChainPorts ports;
    private final RequestTimeoutEnforcer deadlines;
    private final PriorityAndFairness flowControl;
    private final HeapPressureLimit heap;
    private final FairShareLimiter requestMemory;
    private final ResponseSender responses;
    private final ImpersonationAuthorizer impersonations;

    /**
     * @param engine returns the current engine, which may change while the server starts
     */
    public HandlerChain(
            Supplier<ApiServer> engine,
            KubernetesRelease release,
            RequestLimits limits,
            RequestMetrics metrics,
            ChainPorts ports) {
        this.engine = engine;
        this.metrics = metrics;
        this.ports = ports;
        long heapBytes = Runtime.getRuntime().maxMemory();
        flowControl =
                new PriorityAndFairness(
                        limits.concurrentRequests(),
                        limits.timeout().dividedBy(QUEUE_WAIT_DIVISOR),
                        metrics.meters());
        heap = new HeapPressureLimit(limits.heapFull(), heapBytes / GROWTH_HEAP_DIVISOR);
        requestMemory = new FairShareLimiter(heapBytes / REQUEST_HEAP_DIVISOR);
        responses =
                new ResponseSender(
                        metrics,
                        new FairShareLimiter(heapBytes / RESPONSE_HEAP_DIVISOR),
                        release.enables(FeatureGate.WATCH_LIST_COMPRESSION));
        impersonations = new ImpersonationAuthorizer(release, ports.listener());
        deadlines = new RequestTimeoutEnforcer(limits.timeout());
    }

    /** Returns an entry to the chain. Entries are cheap, and share all limits and metrics. */
    public Entry entry(RequestAuthenticator authenticator) {
        return new Entry(authenticator, RequestDecorator.NONE, BackendForwarder.NONE);
    }

    /** The chain as one kind of client enters it. Immutable. */
    public final class Entry implements RequestHandler {

        private final RequestAuthenticator authenticator;
        private final RequestDecorator decorator;
        private final BackendForwarder backends;

        private Entry(
                RequestAuthenticator authenticator,
                RequestDecorator decorator,
                BackendForwarder backends) {
            this.authenticator = authenticator;
            this.decorator = decorator;
            this.backends = backends;
        }

        /** Returns an entry with this decorator in place of the current one. */
        public Entry decoratedBy(RequestDecorator other) {
            return new Entry(authenticator, other, backends);
        }

        /** Returns an entry that can serve logs, exec, proxies and extension API servers. */
        public Entry forwardingTo(BackendForwarder other) {
            return new Entry(authenticator, decorator, other);
        }

        /** Standard headers, request info, timeout, error responses and metrics. */
        @Override
        public void handle(Exchange exchange) throws IOException {
            exchange.setAuditId(auditId(exchange.header("Audit-ID")));
            exchange.setHeader("Cache-Control", "no-cache, private");
            RequestContext context;
            try {
                context = exchange.context();
            } catch (ApiException malformed) {
                StatusWriter.write(malformed, exchange);
                return;
            }
            try (var deadline = deadlines.begin(context)) {
                try {
                    deadline.shorten(context.timeout());
                    deadline.shorten(exchange.clientTimeout());
                    ports.publicPaths().filter(exchange, this::audit);
                } catch (IOException | RuntimeException | Error thrown) {
                    ErrorResponder.respond(deadline.explain(thrown), exchange);
                }
            }
            metrics.onCompleted(
                    context, exchange.status(), System.nanoTime() - exchange.startNanos());
        }

        /** Audit, which also covers requests whose credentials are rejected. */
        private void audit(Exchange exchange) throws IOException {
            try {
                authenticate(exchange);
                exchange.audit().completed(exchange.status());
            } catch (IOException | RuntimeException | Error thrown) {
                recordFailure(thrown, exchange);
                throw thrown;
            }
        }

        /** Authentication, impersonation and tracing. */
        private void authenticate(Exchange exchange) throws IOException {
            var caller = authenticator.authenticate(exchange);
            exchange.setUser(
                    new AuthenticatedUser(
                            ports.users().apply(caller.user()), caller.certificateExpiry()));
            exchange.setAudit(ports.auditor().begin(exchange, exchange.user()));
            var impersonation = impersonations.authorize(exchange, engine.get().authorizer());
            if (impersonation != null) {
                exchange.setUser(AuthenticatedUser.of(ports.users().apply(impersonation.user())));
                exchange.audit().recordImpersonation(exchange.user(), impersonation.constraint());
            } else if (caller.certificateExpiry() != null) {
                metrics.onCertificate(caller.certificateExpiry());
            }
            ports.tracing().filter(exchange, this::limit);
        }

        /** Flow control, and the response with {@code ?pretty} and compression. */
        private void limit(Exchange exchange) throws IOException {
            try (var seat = flowControl.admit(exchange, engine.get().flowRules())) {

                var response = decorate(exchange);
                if (response instanceof ApiResponse.Document document) {
                    responses.send(document, exchange);
                    return;
                }
                exchange.audit()
                        .recordStreamStart(
                                WebSocketProtocols.isUpgradeRequest(exchange) ? 101 : 200);
                if (response instanceof ApiResponse.Watch watch) {
                    seat.close(); // an established watch is cheap
                    responses.send(watch, exchange);
                } else {
                    exchange.setHeader("Content-Security-Policy", BACKEND_SANDBOX);
                    backends.forward(response, exchange);
                }
            }
        }

        /** The limits on the request body, and the decorator. */
        private ApiResponse decorate(Exchange exchange) throws IOException {
            try (var body =
                    new BoundedRequestBody(exchange, exchange.user().name(), requestMemory)) {
                var request = apiRequest(exchange, body);
                Supplier<ApiResponse> serve =
                        () ->
                                WebhookLatencyTracker.during(
                                        exchange.context().waitNanos()::add,
                                        () -> authorizeAndServe(request, exchange));
                var annotations = exchange.audit().annotations();
                return decorator.serve(
                        request, annotations == null ? serve : () -> annotations.during(serve));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the request was interrupted");
            }
        }
    }

    /** Authorization, and then the engine, {@code /metrics} or an endpoint of the application. */
    private ApiResponse authorizeAndServe(ApiRequest request, Exchange exchange) {
        var server = engine.get();
        new PermissionChecker(withAuditAnnotations(reportingDenials(server.authorizer())))
                .require(request.user(), request.info());
        var path = request.info().path();
        if (path.equals("/metrics")) {
            return metrics.scrape(request.accept());
        }
        var endpoint = ports.paths().get(path);
        return endpoint == null
                ? heap.serve(request.info(), () -> server.serve(request))
                : endpoint.apply(exchange);
    }

    private Authorizer reportingDenials(Authorizer authorizer) {
        return (user, request) -> {
            var decision = authorizer.authorize(user, request);
            if (!(decision instanceof Authorizer.Decision.Allowed)) {
                ports.listener().denied(user, request, decision.reason());
            }
            return decision;
        };
    }

    private static Authorizer withAuditAnnotations(Authorizer authorizer) {
        return (user, request) -> {
            var decision = authorizer.authorize(user, request);
            boolean allowed = decision instanceof Authorizer.Decision.Allowed;
            AuditAnnotations.add("authorization.k8s.io/decision", allowed ? "allow" : "forbid");
            AuditAnnotations.add("authorization.k8s.io/reason", decision.reason());
            return decision;
        };
    }

    private void recordFailure(Throwable thrown, Exchange exchange) {
        var audit =
                exchange.isAuthenticated()
                        ? exchange.audit()
                        : ports.auditor().begin(exchange, null);
        switch (thrown) {
            case ApiException e -> {
                audit.recordFailure(e.status());
                audit.completed(e.code());
            }
            case StoreException e -> audit.completed(HttpURLConnection.HTTP_UNAVAILABLE);
            case IOException e -> audit.completed(exchange.status());
            default -> audit.panicked();
        }
    }

    private static ApiRequest apiRequest(Exchange exchange, ApiRequest.Body body) {
        return new ApiRequest(
                exchange.method(),
                exchange.context().info(),
                exchange.context().query(),
                Objects.requireNonNullElse(accept(exchange), "*/*"),
                Objects.requireNonNullElse(exchange.header("Content-Type"), ""),
                Objects.requireNonNullElse(exchange.header("User-Agent"), ""),
                exchange.user(),
                body);
    }

    private static @Nullable String accept(Exchange exchange) {
        var header = exchange.header("Accept");
        return header == null && WebSocketProtocols.isUpgradeRequest(exchange)
                ? WebSocketProtocols.accept(exchange).orElse(null)
                : header;
    }

    /** Audit IDs must be unique but not secret, so a fast generator suffices. */
    private static String auditId(@Nullable String given) {
        var random = ThreadLocalRandom.current();
        return given == null || given.isEmpty() || given.length() > AUDIT_ID_LENGTH
                ? new UUID(random.nextLong(), random.nextLong()).toString()
                : given;
    }

    /** Stops enforcing timeouts. The caller closes the engine. */
    @Override
    public void close() {
        deadlines.close();
    }
}
