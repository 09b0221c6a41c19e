package dev.kaptan.observation.gateway;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.RequestDecorator;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.Author;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.OpenWatches;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.cluster.intercept.ResponseLostException;
import dev.kaptan.observation.timeline.RecordingStore;
import dev.kaptan.observation.timeline.Timeline;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Decorates the handler chain with a test's interceptors and its timeline. Thread-safe. */
public final class ClusterGateway {

    /** The client that prepares the cluster. */
    public static final String SETUP = "kaptan";

    private static final String CONTROLLER_PREFIX = "system:serviceaccount:kube-system:";

    /** The messages of RBAC, as opposed to those of admission. */
    private static final Pattern DENIAL =
            Pattern.compile("User \"[^\"]*\" cannot |is attempting to grant RBAC permissions");

    private final Supplier<InMemoryApiServer> server;
    private final RecordingStore store;
    private final Timeline timeline;
    private final Consumer<ApiRequest> preparation;
    private final OpenWatches watches = new OpenWatches();
    private final List<RequestInterceptor> interceptors = new CopyOnWriteArrayList<>();
    private volatile @Nullable BiConsumer<ClientRequest, ApiException> denials;

    /**
     * @param preparation runs before each request that is not from a component
     */
    public ClusterGateway(
            Supplier<InMemoryApiServer> server,
            RecordingStore store,
            Timeline timeline,
            Consumer<ApiRequest> preparation) {
        this.preparation = preparation;
        this.server = server;
        this.store = store;
        this.timeline = timeline;
    }

    public OpenWatches watches() {
        return watches;
    }

    /** Adds an interceptor for all clients, after those that were added earlier. */
    public void add(RequestInterceptor interceptor) {
        interceptors.add(interceptor);
    }

    /**
     * Reports the requests of the operator that RBAC denies, and then executes them for the
     * administrator. Only those for resources count: operators try other paths to tell platforms
     * apart.
     */
    public void overrideDenials(BiConsumer<ClientRequest, ApiException> listener) {
        denials = listener;
    }

    /** Returns the decorator for a caller's requests. */
    public RequestDecorator decorator(Caller caller) {
        return ResponseLostException.closingConnection(
                (request, next) -> serve(caller, request, next));
    }

    private ApiResponse serve(Caller caller, ApiRequest request, Supplier<ApiResponse> server)
            throws InterruptedException {
        request.body().read(); // interceptors may read it after the request has ended
        var info = request.info();
        var user = request.user().name();
        boolean component = caller.role() == Caller.Role.COMPONENT;
        var author =
                new Author(
                        component && user.startsWith(CONTROLLER_PREFIX)
                                ? user.substring(CONTROLLER_PREFIX.length())
                                : caller.name(),
                        component,
                        (info.verb() + " " + info.subresource()).strip());
        if (!component) {
            preparation.accept(request);
        }
        if (caller.role() != Caller.Role.CLIENT) {
            return store.as(author, server);
        }
        var intercepted = new ClientRequest(caller, request, author);
        return caller.interceptor().intercept(intercepted, () -> proceed(intercepted, 0, server));
    }

    private ApiResponse proceed(ClientRequest request, int next, Supplier<ApiResponse> server)
            throws InterruptedException {
        if (next < interceptors.size()) {
            return interceptors
                    .get(next)
                    .intercept(request, () -> proceed(request, next + 1, server));
        }
        try {
            var response = store.as(request.author(), () -> execute(request, server));
            if (request.changesObject() && !request.author().hasWritten()) {
                timeline.unchanged(request.caller().name(), request.toString());
            }
            return watches.relay(request, response);
        } catch (ApiException rejection) {
            if (request.isWrite() || rejection.code() == HttpURLConnection.HTTP_FORBIDDEN) {
                timeline.rejected(
                        request.caller().name(),
                        request.toString(),
                        rejection.code(),
                        String.valueOf(rejection.getMessage()));
            }
            throw rejection;
        }
    }

    private ApiResponse execute(ClientRequest client, Supplier<ApiResponse> authorized) {
        try {
            return authorized.get();
        } catch (ApiException rejection) {
            var listener = denials;
            if (listener == null
                    || !client.caller().name().equals(Caller.OPERATOR)
                    || !client.info().resourceRequest()
                    || rejection.code() != HttpURLConnection.HTTP_FORBIDDEN
                    || !DENIAL.matcher(String.valueOf(rejection.getMessage())).find()) {
                throw rejection;
            }
            listener.accept(client, rejection);
            var request = client.request();
            return server.get()
                    .serve(
                            new ApiRequest(
                                    request.method(),
                                    request.info(),
                                    request.query(),
                                    request.accept(),
                                    request.contentType(),
                                    request.userAgent(),
                                    InMemoryApiServer.ADMINISTRATOR,
                                    request.body()));
        }
    }

    /**
     * Sends a JSON request for the cluster's own setup. It starts no components.
     *
     * @throws ApiException if it fails
     */
    public void send(String method, String path, String contentType, String json) {
        send(
                SETUP,
                InMemoryApiServer.request(method, path, QueryParameters.NONE, contentType, json));
    }

    /**
     * Sends the request of a client that is never intercepted.
     *
     * @throws ApiException if it fails
     */
    public ApiResponse call(String client, ApiRequest request) {
        preparation.accept(request);
        return send(client, request);
    }

    /**
     * Returns the JSON document at a path.
     *
     * @throws ApiException if the request fails
     */
    public JsonNode get(String path) {
        return document(
                call(SETUP, InMemoryApiServer.request("GET", path, QueryParameters.NONE, "", "")));
    }

    /**
     * Like {@link #send}, and returns the response.
     *
     * @throws ApiException if the request fails
     */
    public JsonNode post(String path, String json) {
        return document(
                send(
                        SETUP,
                        InMemoryApiServer.request(
                                "POST", path, QueryParameters.NONE, "application/json", json)));
    }

    /** Returns the body of a response that is a JSON document. */
    public static JsonNode document(ApiResponse response) {
        var body = new ByteArrayOutputStream();
        try {
            ((ApiResponse.Document) response).content().writeTo(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Json.parse(body.toByteArray());
    }

    private ApiResponse send(String client, ApiRequest request) {
        return store.as(
                new Author(client, false, request.info().verb()),
                () -> server.get().serve(request));
    }
}
