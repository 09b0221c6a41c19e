package dev.kaptan.client.testing;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The real API server on a loopback port, with an administrator's client. It is the fixture of the
 * modules that the cluster builder depends on. The helpers work in the {@code default} namespace.
 */
public final class TestApiServer implements AutoCloseable {

    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";

    /**
     * The default ServiceAccount. It mounts no token, because Pods would otherwise wait for the
     * root CA ConfigMap, which only a controller creates.
     */
    private static final String ACCOUNT =
            "{\"metadata\":{\"name\":\"default\"},\"automountServiceAccountToken\":false}";

    private static final Map<Integer, String> REASONS =
            Map.of(403, "Forbidden", 409, "Conflict", 500, "InternalError", 504, "Timeout");

    /** The administrator's client, which is closed with the server. */
    public final KubernetesClient client;

    private final InMemoryKeyValueStore store;
    private final WebhookClient webhooks = new WebhookClient();
    private final InMemoryApiServer server;
    private final HttpListener listener = HttpListener.onLoopback();
    private final AtomicLong requests = new AtomicLong();
    private final Queue<InjectedError> injectedErrors = new ConcurrentLinkedQueue<>();

    private record InjectedError(String method, String path, int code) {
        boolean isFor(ApiRequest request) {
            return method.equals(request.method()) && request.info().path().endsWith(path);
        }

        ApiException failure() {
            var reason = REASONS.getOrDefault(code, "");
            return ApiException.of(
                    new Status(Status.FAILURE, "error injected by the test", reason, null, code));
        }
    }

    /** Starts a server on the system clock. */
    public TestApiServer() {
        this(Clock.systemUTC());
    }

    /**
     * Starts a server with RBAC on a free port and waits until it is ready. Its {@code default}
     * namespace accepts Pods without any controller running.
     */
    public TestApiServer(Clock clock) {
        store = new InMemoryKeyValueStore(clock);
        var settings = InMemoryServerSettings.of(clock, listener.port(), true);
        server = new InMemoryApiServer(settings, store, webhooks);
        server.send("POST", ACCOUNTS, "application/json", ACCOUNT);
        listener.start(server.as(InMemoryApiServer.ADMINISTRATOR).decoratedBy(this::serve));
        client = connect("test");
    }

    /** Opens another administrator's client, which the caller must close. */
    public KubernetesClient connect(String component) {
        return KubernetesClientFactory.open(
                new Credentials.Explicit(url(), null, null, null, null), component);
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

    /** Creates the objects of a manifest. */
    public void create(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .inNamespace("default")
                .create();
    }

    /** Creates an object; the API server drops its status, as usual. */
    public <T extends HasMetadata> T create(T object) {
        return client.resource(object).create();
    }

    /** Stores a Service that the API would reject, as an older server may have left it. */
    public void storeUnchecked(Service service) {
        var meta = service.getMetadata();
        meta.setUid(meta.getName());
        meta.setCreationTimestamp("2026-01-01T00:00:00Z");
        store.put(
                "/registry/services/specs/default/" + meta.getName(),
                Serialization.asJson(service).getBytes(StandardCharsets.UTF_8),
                0);
    }

    /** Writes the status of an object that exists. */
    public <T extends HasMetadata> T updateStatus(T object) {
        return client.resource(object).updateStatus();
    }

    public @Nullable Pod pod(String name) {
        return pods(name).get();
    }

    public PodResource pods(String name) {
        return client.pods().inNamespace("default").withName(name);
    }

    /** Patches an object, regardless of concurrent writes. */
    public void merge(EditReplacePatchable<?> object, String json) {
        object.patch(PatchContext.of(PatchType.STRATEGIC_MERGE), json);
    }

    /** Returns the messages of the events with the given reason. */
    public List<String> messages(String reason) {
        return client.v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> reason.equals(event.getReason()))
                .map(Event::getMessage)
                .toList();
    }

    /** Deletes a Pod gracefully, so that its node agent terminates it first. */
    public void delete(String pod) {
        pods(pod).withGracePeriod(1).delete();
    }

    /** Deletes a Pod object immediately. */
    public void forceDelete(String pod) {
        pods(pod).withGracePeriod(0).delete();
    }

    private ApiResponse serve(ApiRequest request, Supplier<ApiResponse> next) {
        requests.incrementAndGet();
        for (var error : injectedErrors) {
            if (error.isFor(request) && injectedErrors.remove(error)) {
                throw error.failure();
            }
        }
        return next.get();
    }

    /** Ends all requests, including watches, and discards all data. */
    @Override
    public void close() {
        client.close();
        listener.close();
        server.close();
        webhooks.close();
        store.close();
    }
}
