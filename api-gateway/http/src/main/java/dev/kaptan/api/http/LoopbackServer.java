package dev.kaptan.api.http;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookClient;

import java.time.Clock;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** An {@link InMemoryApiServer} on a loopback port, for the tests of API clients. */
public final class LoopbackServer implements AutoCloseable {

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
    private final HttpListener listener = HttpListener.onLoopback();
    private final AtomicLong requests = new AtomicLong();
    private final Queue<InjectedError> injectedErrors = new ConcurrentLinkedQueue<>();

    /**
     * Starts a server with RBAC on a free port and waits until it is ready. Its {@code default}
     * namespace accepts Pods without any controller running.
     */
    public LoopbackServer(Clock clock) {
        store = new InMemoryKeyValueStore(clock);
        var settings = InMemoryServerSettings.of(clock, listener.port(), true);
        server = new InMemoryApiServer(settings, store, webhooks);
        server.send("POST", ACCOUNTS, "application/json", ACCOUNT);
        listener.start(server.as(InMemoryApiServer.ADMINISTRATOR).decoratedBy(this::serve));
    }

    /** Returns the server's URL, which contains its credential. */
    public String url() {
        return listener.url();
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

    private ApiResponse serve(ApiRequest request, Supplier<ApiResponse> next) {
        requests.incrementAndGet();
        var injectedError = InjectedError.take(injectedErrors, request);
        if (injectedError != null) {
            throw InjectedError.failure(injectedError.code());
        }
        return next.get();
    }

    /** Ends all requests, including watches, and discards all data. */
    @Override
    public void close() {
        listener.close();
        server.close();
        webhooks.close();
        store.close();
    }
}
