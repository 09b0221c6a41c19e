package dev.kaptan.observation.gateway;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Records the permissions that each client needs, whether or not it has them. Thread-safe. */
public final class AccessRecorder implements RequestInterceptor {

    private static final Set<String> STREAMS =
            Set.of("pods/exec", "pods/attach", "pods/portforward");

    private final Map<String, Set<RequestInfo>> byClient = new ConcurrentHashMap<>();

    @Override
    public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
        var needed =
                byClient.computeIfAbsent(
                        request.caller().name(), any -> ConcurrentHashMap.newKeySet());
        needed.add(request.info());
        var response = next.proceed();
        // An apply or update that creates the object needs this verb too, as does a stream
        // (KEP-4006).
        if (STREAMS.contains(request.resource())
                || (response instanceof ApiResponse.Document document
                        && document.code() == HttpURLConnection.HTTP_CREATED)) {
            needed.add(request.info().withVerb("create"));
        }
        return response;
    }

    /** Returns the names of the clients that have made a request, sorted. */
    public List<String> clients() {
        return byClient.keySet().stream().sorted().toList();
    }

    /** Returns the requests that a client must be allowed to make. */
    public Set<RequestInfo> requestsOf(String client) {
        return Set.copyOf(byClient.getOrDefault(client, Set.of()));
    }
}
