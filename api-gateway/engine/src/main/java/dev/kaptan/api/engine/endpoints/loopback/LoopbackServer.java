package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.ApiServerConfig;
import dev.kaptan.api.engine.ApiServerConfig.PortRange;
import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.AuthorizerOrder;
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
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;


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

/** An API server of its own, with a store in memory. */
public final class LoopbackServer implements AutoCloseable {
    /** How the User-Agent of the cluster's own components begins. */
    private static final String COMPONENTS = "kaptan-components/";

    /**
     * All informers connect at once; a connection that finds no room tries again a second later.
     */
    private static final int BACKLOG = 1024;

    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";

    /** With a token, Pods would wait for a certificate that controllers write. */
    private static final String ACCOUNT =
            "{\"metadata\":{\"name\":\"default\"},\"automountServiceAccountToken\":false}";

    private static final long READY_WITHIN_NANOS = 60_000_000_000L;

    private final InMemoryKeyValueStore store;
    private final WebhookClient webhooks = new WebhookClient();
    private final ApiServer engine;
    private final PermissionChecker permissions;
    private final LoopbackAuthenticator callers;
    private final boolean rbac;
    private final HttpServer http;
    private final AtomicLong requests = new AtomicLong();
    private final Queue<InjectedError> faults = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = BlockingIoThreads.perTask("api");
    private final ProxiedRequestHandler others;

    /**
     * Takes a free port of loopback, where clients may connect from now on. They get answers when
     * there is a server.
     */
    public static HttpServer bind() {
        try {
            return HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
        } catch (IOException refused) {
            throw new UncheckedIOException("no port of the loopback address is free", refused);
        }
    }

    /** Where a port is reached, such as {@code http://127.0.0.1:40123}. */
    public static String url(HttpServer http) {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /**
     * Starts a server on a free port and returns when it answers. Roles decide. Its namespace
     * {@code default} takes Pods without any controller.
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
     * Starts a server and returns when it answers.
     *
     * @param http its port
     * @param rbac whether roles decide; without, every user is an administrator
     */
    public LoopbackServer(HttpServer http, Clock clock, boolean rbac, ProxiedRequestHandler others) {
        this.http = http;
        this.rbac = rbac;
        this.others = others;
        store = new InMemoryKeyValueStore(clock);
        // In a JVM's first cluster each of the two takes a tenth of the start.
        var keys = CompletableFuture.supplyAsync(LoopbackServer::keys);
        BuiltInKinds.kinds();
        engine = ApiServer.start(config(clock, keys.join()));
        permissions = new PermissionChecker(engine.authorizer());
        callers = new LoopbackAuthenticator(engine.tokens(), permissions);
        awaitReadiness();
        http.setExecutor(threads);
        http.createContext("/", this::answer);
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
                AuthorizerOrder.USUAL,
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
            throw new IllegalStateException("every JDK makes EC keys", impossible);
        }
    }

    private void awaitReadiness() {
        long end = System.nanoTime() + READY_WITHIN_NANOS;
        while (!engine.readiness().stream().allMatch(HealthCheck::passed)) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("not ready in time: " + engine.readiness());
            }
            Thread.onSpinWait();
        }
    }

    /** Such as {@code http://127.0.0.1:40123}. */
    public String url() {
        return url(http);
    }

    /**
     * Answers the next request of the method with an error, unless a component of kaptan-junit
     * sends it.
     *
     * @param path how the request's path ends; empty for any
     */
    public void failNext(String method, String path, int code) {
        faults.add(new InjectedError(method, path, code));
    }

    /** How many of these errors nobody has had yet. */
    public int faultsLeft() {
        return faults.size();
    }

    /** How many requests have come, of whomever. */
    public long requests() {
        return requests.get();
    }

    /** Everything that it holds. Only objects written around the API may be odd. */
    public KeyValueStore store() {
        return store;
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            var call = new LoopbackExchange(exchange);
            try {
                answer(call);
            } catch (ApiException refusal) {
                call.answer(refusal);
            } catch (RuntimeException bug) {
                call.answer(ApiException.internalError(bug));
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(LoopbackExchange call) throws IOException, InterruptedException {
        if (call.asksForWebSocket()) {
            // The JDK's server cannot upgrade; fabric8 watches over plain HTTP after this answer.
            throw ApiException.serviceUnavailable("this port speaks no WebSocket");
        }
        var fault = faults.isEmpty() || isOwn(call) ? null : InjectedError.take(faults, call);
        if (fault != null) {
            throw fault.failure();
        }
        switch (serve(call)) {
            case ApiResponse.Document document -> call.answer(document);
            case ApiResponse.Watch watch -> call.answer(watch);
            case ApiResponse other -> call.answer(others.answer(other, call.method()));
        }
    }

    private static boolean isOwn(LoopbackExchange call) {
        return call.header("User-Agent", "").startsWith(COMPONENTS);
    }

    private ApiResponse serve(LoopbackExchange call) {
        var user = rights(callers.of(call.exchange().getRequestHeaders()));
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

    private User rights(User user) {
        return rbac ? user : User.of(user.name(), User.MASTERS_GROUP, User.AUTHENTICATED_GROUP);
    }

    /** Ends all requests, watches too, and forgets everything. */
    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        engine.close();
        webhooks.close();
        store.close();
    }
}
