package dev.kaptan.gateway.engine;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.storage.identity.ForeignStoreException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A placeholder for the engine while the store is unreachable. It reports live but not ready, and
 * returns 503 for all other requests.
 */
final class StartingApiServer implements ApiServer {

    private static final Set<String> HEALTH = Set.of("livez", "healthz", "readyz");

    private final String reason;

    private final boolean foreignStore;

    StartingApiServer(String reason) {
        this(reason, false);
    }

    /**
     * @param foreignStore whether to tell the commands that wait for it that it will not start
     */
    StartingApiServer(String reason, boolean foreignStore) {
        this.reason = reason;
        this.foreignStore = foreignStore;
    }

    @Override
    public ApiResponse serve(ApiRequest request) {
        return switch (firstSegment(request.info())) {
            case "livez" -> text(200, "ok");
            case "healthz", "readyz" -> {
                if (foreignStore) {
                    throw ApiException.of(
                            new Status(
                                    Status.FAILURE,
                                    reason,
                                    ForeignStoreException.REASON,
                                    null,
                                    503));
                }
                yield text(500, "[-]engine failed: " + reason + "\n");
            }
            default -> throw unavailable();
        };
    }

    @Override
    public Authorizer authorizer() {
        return (user, request) -> {
            if (HEALTH.contains(firstSegment(request))) {
                return new Authorizer.Decision.Allowed("health is public");
            }
            throw unavailable();
        };
    }

    @Override
    public FlowControlRules flowRules() {
        return FlowControlRules.NONE;
    }

    /**
     * Returns an authenticator that always fails. If it reported tokens as unknown instead,
     * ServiceAccount tokens would be sent to the token webhook.
     */
    @Override
    public TokenAuthenticator tokens() {
        return (token, audiences) -> {
            throw unavailable();
        };
    }

    @Override
    public List<HealthCheck> readiness() {
        return List.of(new HealthCheck("engine", reason));
    }

    /** Does nothing, because the placeholder is never ready. */
    @Override
    public void announceShutdown() {}

    /** Does nothing, because the placeholder has no watches. */
    @Override
    public void endWatches() {}

    @Override
    public void close() {}

    private ApiException unavailable() {
        return ApiException.serviceUnavailable("the API server is starting: " + reason);
    }

    private static String firstSegment(RequestInfo request) {
        var parts = request.path().split("/", 3);
        return parts.length < 2 ? "" : parts[1];
    }

    private static ApiResponse text(int code, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        return new ApiResponse.Document(
                code,
                "text/plain; charset=utf-8",
                ApiResponse.Content.of(bytes),
                List.of(),
                Map.of());
    }
}
