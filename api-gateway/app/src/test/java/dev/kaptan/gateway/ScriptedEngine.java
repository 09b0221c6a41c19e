package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A fake engine with a handler per path, for behavior that the real one cannot produce on demand.
 * It allows everything for {@code system:masters}, and for other users what {@link #grant} allowed.
 */
final class ScriptedEngine implements ApiServer {

    private final Map<String, Function<ApiRequest, ApiResponse>> handlers =
            new ConcurrentHashMap<>();
    private final Map<String, Boolean> granted = new ConcurrentHashMap<>();

    /** The priority and fairness rules. By default there are no limits. */
    volatile FlowControlRules flowRules = FlowControlRules.NONE;

    void on(String path, Function<ApiRequest, ApiResponse> handler) {
        handlers.put(path, handler);
    }

    /** Grants a permission, for example {@code alice get pods web}. Names may be empty. */
    void grant(String user, String verb, String resource, String name) {
        granted.put(String.join(" ", user, verb, resource, name), true);
    }

    static ApiResponse.Document text(String text) {
        return document("text/plain", text.getBytes(StandardCharsets.UTF_8));
    }

    static ApiResponse.Document document(String type, byte[] bytes) {
        return new ApiResponse.Document(
                200, type, ApiResponse.Content.of(bytes), List.of(), Map.of());
    }

    @Override
    public ApiResponse serve(ApiRequest request) {
        var handler = handlers.get(request.info().path());
        if (handler == null) {
            throw ApiException.unknownPath();
        }
        return handler.apply(request);
    }

    @Override
    public Authorizer authorizer() {
        return (user, request) -> {
            var key =
                    String.join(
                            " ", user.name(), request.verb(), request.resource(), request.name());
            return user.groups().contains(User.MASTERS_GROUP) || granted.containsKey(key)
                    ? new Authorizer.Decision.Allowed("")
                    : new Authorizer.Decision.NoOpinion("");
        };
    }

    @Override
    public FlowControlRules flowRules() {
        return flowRules;
    }

    @Override
    public TokenAuthenticator tokens() {
        return (token, audiences) -> {
            if (token.equals("expired")) {
                throw new TokenAuthenticator.InvalidTokenException("token has expired");
            }
            return null;
        };
    }

    @Override
    public List<HealthCheck> readiness() {
        return List.of();
    }

    @Override
    public void announceShutdown() {}

    @Override
    public void endWatches() {}

    @Override
    public void close() {}
}
