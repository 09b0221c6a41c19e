package dev.kaptan.testcluster.gateway;

import dev.kaptan.api.engine.endpoints.loopback.ApiCall;
import dev.kaptan.api.engine.endpoints.loopback.InMemoryApiServer;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.testcluster.node.SimulatedKubeletApi;
import dev.kaptan.testcluster.timeline.Author;
import dev.kaptan.testcluster.timeline.RecordingStore;
import dev.kaptan.testcluster.timeline.Timeline;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Serves the requests of all transports. Thread-safe. */
public final class ClusterGateway {

    private static final String CONTROLLER_PREFIX = "system:serviceaccount:kube-system:";

    private final InMemoryApiServer server;
    private final RecordingStore store;
    private final Timeline timeline;
    private final Consumer<ApiRequest> preparation;
    private final OpenWatches watches = new OpenWatches();
    private final List<RequestInterceptor> interceptors = new CopyOnWriteArrayList<>();

    /**
     * @param preparation runs before each request that is not from a component
     */
    public ClusterGateway(
            InMemoryApiServer server,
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
     * Serves a request. The response is a document, a watch or a node stream.
     *
     * @throws ApiException with the Status to send if the request fails
     * @throws ResponseLostException if the client must get no response
     */
    public ApiResponse serve(Caller caller, ApiCall call) throws InterruptedException {
        var request = server.authenticate(call, caller.user());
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
            return execute(request, author);
        }
        var intercepted = new ClientRequest(caller, request, author);
        return caller.interceptor().intercept(intercepted, () -> proceed(intercepted, 0));
    }

    private ApiResponse proceed(ClientRequest request, int next) throws InterruptedException {
        if (next < interceptors.size()) {
            return interceptors.get(next).intercept(request, () -> proceed(request, next + 1));
        }
        try {
            var response = execute(request.request(), request.author());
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

    private ApiResponse execute(ApiRequest request, Author author) {
        return switch (store.as(author, () -> server.serve(request))) {
            case ApiResponse.Proxy target -> SimulatedKubeletApi.proxy(target, request.method());
            case ApiResponse.ExtensionServer target ->
                    throw SimulatedKubeletApi.unsupported(
                            "extension API servers cannot be reached");
            case ApiResponse other -> other;
        };
    }

    /**
     * Sends a JSON request on behalf of the JUnit extension.
     *
     * @throws ApiException if it fails
     */
    public void send(String method, String path, String contentType, String json) {
        var call =
                new ApiCall(
                        method,
                        path,
                        QueryParameters.NONE,
                        name -> name.equals("Content-Type") ? List.of(contentType) : List.of(),
                        () -> json.getBytes(StandardCharsets.UTF_8));
        var request = server.authenticate(call, InMemoryApiServer.ADMINISTRATOR);
        execute(request, new Author("kaptan", false, request.info().verb()));
    }
}
