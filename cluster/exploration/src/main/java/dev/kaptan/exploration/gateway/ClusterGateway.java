package dev.kaptan.exploration.gateway;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.RequestDecorator;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.timeline.Author;
import dev.kaptan.exploration.timeline.RecordingStore;
import dev.kaptan.exploration.timeline.Timeline;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Decorates the handler chain with a test's interceptors and its timeline. Thread-safe. */
public final class ClusterGateway {

    private static final String CONTROLLER_PREFIX = "system:serviceaccount:kube-system:";

    private final Supplier<InMemoryApiServer> server;
    private final RecordingStore store;
    private final Timeline timeline;
    private final Consumer<ApiRequest> preparation;
    private final OpenWatches watches = new OpenWatches();
    private final List<RequestInterceptor> interceptors = new CopyOnWriteArrayList<>();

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

    /** Returns the decorator for a caller's requests. */
    public RequestDecorator decorator(Caller caller) {
        return (request, next) -> {
            try {
                return serve(caller, request, next);
            } catch (ResponseLostException lost) {
                throw new IOException(lost.getMessage(), lost);
            }
        };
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
            var response = store.as(request.author(), server);
            return response instanceof ApiResponse.Watch watch
                    ? new ApiResponse.Watch(watch.contentType(), watches.open(request, watch))
                    : response;
        } catch (ApiException rejection) {
            if (request.isWrite() || rejection.code() == HttpURLConnection.HTTP_FORBIDDEN) {
                timeline.note(
                        request.caller().name(),
                        "%s failed with %d: %s"
                                .formatted(request, rejection.code(), rejection.getMessage()));
            }
            throw rejection;
        }
    }

    /**
     * Sends a JSON request on behalf of the JUnit extension.
     *
     * @throws ApiException if it fails
     */
    public void send(String method, String path, String contentType, String json) {
        var verb = RequestInfoFactory.parse(method, path, QueryParameters.NONE).verb();
        store.as(
                new Author("kaptan", false, verb),
                () -> server.get().send(method, path, contentType, json));
    }
}
