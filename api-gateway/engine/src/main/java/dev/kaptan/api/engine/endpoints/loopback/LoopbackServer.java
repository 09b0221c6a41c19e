package dev.kaptan.api.engine.endpoints.loopback;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.ApiServerConfig;
import dev.kaptan.api.engine.ApiServerConfig.PortRange;
import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.AuthorizerChainFactory;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.webhook.WebhookClient;
import dev.kaptan.api.engine.registry.componentstatus.ComponentHealthReader;
import dev.kaptan.api.engine.registry.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/** A self-contained API server with an in-memory store, for tests. */
public final class LoopbackServer implements AutoCloseable {
    /** The User-Agent prefix of the cluster's own components. */
    private static final String COMPONENT_USER_AGENT_PREFIX = "kaptan-components/";

    /**
     * The TCP backlog. It is large, because all informers connect at once, and a dropped connection
     * attempt is retried only after a second.
     */
    private static final int BACKLOG = 1024;

    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";

    /**
     * The default ServiceAccount. It mounts no token, because Pods would otherwise wait for the
     * root CA ConfigMap, which only a controller creates.
     */
    private static final String ACCOUNT =
            "{\"metadata\":{\"name\":\"default\"},\"automountServiceAccountToken\":false}";

    private static final long READY_TIMEOUT_NANOS = 60_000_000_000L;

    private final InMemoryKeyValueStore store;
    private final WebhookClient webhooks = new WebhookClient();
    private final ApiServer engine;
    private final PermissionChecker permissions;
    private final LoopbackAuthenticator loopbackAuthenticator;
    private final boolean rbac;
    private final HttpServer http;
    private final AtomicLong requests = new AtomicLong();
    private final Queue<InjectedError> injectedErrors = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = BlockingIoThreads.perTask("api");
    private final ProxiedRequestHandler proxiedHandler;

    /**
     * Binds a free loopback port. Clients can connect immediately and get responses once a server
     * has started on it.
     */
    public static HttpServer bind() {
        try {
            return HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
        } catch (IOException rejected) {
            throw new UncheckedIOException("no port of the loopback address is free", rejected);
        }
    }

    /** Returns the URL of a bound port, such as {@code http://127.0.0.1:40123}. */
    public static String url(HttpServer http) {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /**
     * Starts a server with RBAC on a free port and waits until it is ready. Its {@code default}
     * namespace accepts Pods without any controller running.
     */
    public LoopbackServer(Clock clock) {
        this(bind(), clock, true, ProxiedRequestHandler.NONE);
        var query = new QueryParameters(Map.of());
        engine.serve(
                new ApiRequest(
                        "POST",
                        RequestInfoFactory.parse("POST", ACCOUNTS, query),
                        query,
                        "application/json",
                        "application/json",
                        "",
                        LoopbackAuthenticator.ADMINISTRATOR,
                        () -> ACCOUNT.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Starts a server and waits until it is ready.
     *
     * @param http the bound port
     * @param rbac whether to enforce RBAC; otherwise every user is an administrator
     */
    public LoopbackServer(
            HttpServer http, Clock clock, boolean rbac, ProxiedRequestHandler proxiedHandler) {
        this.http = http;
        this.rbac = rbac;
        this.proxiedHandler = proxiedHandler;
        store = new InMemoryKeyValueStore(clock);
        // Generates the token keys while the built-in kinds load. Each step takes about a tenth of
        // the first cluster's startup time in a JVM.
        var keys = CompletableFuture.supplyAsync(LoopbackServer::keys);
        BuiltInKinds.kinds();
        engine = ApiServer.start(config(clock, keys.join()));
        permissions = new PermissionChecker(engine.authorizer());
        loopbackAuthenticator = new LoopbackAuthenticator(engine.tokens(), permissions);
        awaitReadiness();
        http.setExecutor(threads);
        http.createContext("/", this::handle);
        http.start();
    }

    private ApiServerConfig config(Clock clock, KeyPair keys) {
        return new ApiServerConfig(
                store,
                ValueTransformer.PLAIN,
                clock,
                new SecureRandom(),
                "10.96.0.0/16",
                PortRange.NODE_PORTS,
                "127.0.0.1",
                http.getAddress().getPort(),
                false,
                new ServiceAccountKeys(
                        keys.getPrivate(),
                        keys.getPublic(),
                        "https://kubernetes.default.svc.cluster.local"),
                List.of(),
                AuthorizerChainFactory.NODE_RBAC,
                AdmissionConfig.BUILT_IN,
                webhooks,
                KubeletStatsReader.NONE,
                ComponentHealthReader.NONE,
                AggregationConfig.NONE);
    }

    private static KeyPair keys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("the JDK does not support EC keys", impossible);
        }
    }

    private void awaitReadiness() {
        long end = System.nanoTime() + READY_TIMEOUT_NANOS;
        while (!engine.readiness().stream().allMatch(HealthCheck::passed)) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("not ready in time: " + engine.readiness());
            }
            Thread.onSpinWait();
        }
    }

    /** Returns the server's URL, such as {@code http://127.0.0.1:40123}. */
    public String url() {
        return url(http);
    }

    /**
     * Fails the next matching request with the given status code. Requests from kaptan-junit's own
     * cluster components are not affected.
     *
     * @param path the suffix of the request's path; empty for any
     */
    public void failNext(String method, String path, int code) {
        injectedErrors.add(new InjectedError(method, path, code));
    }

    /** Returns the number of injected errors that have not been delivered yet. */
    public int pendingInjectedErrors() {
        return injectedErrors.size();
    }

    /** Returns the total number of requests received. */
    public long requests() {
        return requests.get();
    }

    /**
     * Returns the backing store, through which tests can write invalid objects that bypass the API.
     */
    public KeyValueStore store() {
        return store;
    }

    private void handle(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            var call = new LoopbackExchange(exchange);
            try {
                handle(call);
            } catch (ApiException rejection) {
                call.respond(rejection);
            } catch (RuntimeException bug) {
                call.respond(ApiException.internalError(bug));
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void handle(LoopbackExchange call) throws IOException, InterruptedException {
        if (call.isWebSocketUpgrade()) {
            // The JDK's server cannot upgrade connections. The 503 makes the fabric8 client fall
            // back to watching over plain HTTP.
            throw ApiException.serviceUnavailable("this port does not support WebSocket");
        }
        var injectedError =
                injectedErrors.isEmpty() || isFromComponent(call)
                        ? null
                        : InjectedError.take(injectedErrors, call);
        if (injectedError != null) {
            throw injectedError.failure();
        }
        switch (serve(call)) {
            case ApiResponse.Document document -> call.respond(document);
            case ApiResponse.Watch watch -> call.respond(watch);
            case ApiResponse other -> call.respond(proxiedHandler.handle(other, call.method()));
        }
    }

    private static boolean isFromComponent(LoopbackExchange call) {
        return call.header("User-Agent", "").startsWith(COMPONENT_USER_AGENT_PREFIX);
    }

    private ApiResponse serve(LoopbackExchange call) {
        var user = effectiveUser(loopbackAuthenticator.of(call.exchange().getRequestHeaders()));
        var query = call.query();
        var info = RequestInfoFactory.parse(call.method(), call.path(), query);
        permissions.require(user, info);
        return engine.serve(
                new ApiRequest(
                        call.method(),
                        info,
                        query,
                        call.header("Accept", "*/*"),
                        call.header("Content-Type", ""),
                        call.header("User-Agent", ""),
                        user,
                        call.body()));
    }

    private User effectiveUser(User user) {
        return rbac ? user : User.of(user.name(), User.MASTERS_GROUP, User.AUTHENTICATED_GROUP);
    }

    /** Ends all requests, including watches, and discards all data. */
    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        engine.close();
        webhooks.close();
        store.close();
    }
}
