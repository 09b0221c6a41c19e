package dev.kaptan.api.engine.endpoints.loopback;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/** An {@link InMemoryApiServer} on a loopback port, for the tests of API clients. */
public final class LoopbackServer implements AutoCloseable {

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

    private final InMemoryKeyValueStore store;
    private final WebhookClient webhooks = new WebhookClient();
    private final InMemoryApiServer server;
    private final HttpServer http = bind();
    private final AtomicLong requests = new AtomicLong();
    private final Queue<InjectedError> injectedErrors = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = BlockingIoThreads.perTask("api");

    /**
     * Starts a server with RBAC on a free port and waits until it is ready. Its {@code default}
     * namespace accepts Pods without any controller running.
     */
    public LoopbackServer(Clock clock) {
        store = new InMemoryKeyValueStore(clock);
        var settings = InMemoryServerSettings.of(clock, http.getAddress().getPort(), true);
        server = new InMemoryApiServer(settings, store, webhooks);
        serve(
                new ApiCall(
                        "POST",
                        ACCOUNTS,
                        QueryParameters.NONE,
                        name ->
                                name.equals("Content-Type")
                                        ? List.of("application/json")
                                        : List.of(),
                        () -> ACCOUNT.getBytes(StandardCharsets.UTF_8)));
        http.setExecutor(threads);
        http.createContext("/", this::handle);
        http.start();
    }

    private static HttpServer bind() {
        try {
            return HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
        } catch (IOException rejected) {
            throw new UncheckedIOException("no port of the loopback address is free", rejected);
        }
    }

    /** Returns the server's URL, such as {@code http://127.0.0.1:40123}. */
    public String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /**
     * Fails the next matching request with the given status code.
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
            var adapter = new LoopbackExchange(exchange);
            try {
                handle(adapter);
            } catch (ApiException rejection) {
                adapter.respond(rejection);
            } catch (RuntimeException bug) {
                adapter.respond(ApiException.internalError(bug));
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void handle(LoopbackExchange exchange) throws IOException, InterruptedException {
        var call = exchange.call();
        if (call.header("Upgrade", "").equalsIgnoreCase("websocket")) {
            // The JDK's server cannot upgrade connections. The 503 makes the fabric8 client fall
            // back to watching over plain HTTP.
            throw ApiException.serviceUnavailable("this port does not support WebSocket");
        }
        var injectedError = InjectedError.take(injectedErrors, call);
        if (injectedError != null) {
            throw InjectedError.failure(injectedError.code());
        }
        switch (serve(call)) {
            case ApiResponse.Document document -> exchange.respond(document);
            case ApiResponse.Watch watch -> exchange.respond(watch);
            default -> throw ApiException.notImplemented("there is no server behind this one");
        }
    }

    private ApiResponse serve(ApiCall call) {
        return server.serve(server.authenticate(call, InMemoryApiServer.ADMINISTRATOR));
    }

    /** Ends all requests, including watches, and discards all data. */
    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        server.close();
        webhooks.close();
        store.close();
    }
}
