package dev.kaptan.api.engine;

import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;

/**
 * The API server without its transport. The caller authenticates the user and checks the {@link
 * #authorizer()} before it calls {@link #serve}. All methods are thread-safe.
 */
public interface ApiServer extends AutoCloseable {

    /**
     * Starts a server after creating the bootstrap objects (namespaces, RBAC and the {@code
     * kubernetes} Service).
     *
     * @throws dev.kaptan.api.engine.storage.StoreException if the store is unreachable
     */
    static ApiServer start(ApiServerConfig config) {
        return ApiServerEngine.start(config);
    }

    /**
     * Serves a request and blocks until the response is ready; watch events follow later.
     *
     * @throws ApiException carrying the Status to send if the request fails
     */
    ApiResponse serve(ApiRequest request);

    /** Returns the authorizer. It makes no remote calls unless a webhook is configured. */
    Authorizer authorizer();

    /** Returns the in-memory API Priority and Fairness rules, which the caller enforces. */
    FlowControlRules flowRules();

    /**
     * Returns the authenticator for ServiceAccount tokens and bootstrap tokens. It also checks the
     * objects that a ServiceAccount token is bound to.
     */
    TokenAuthenticator tokens();

    /** Returns the checks that {@code /readyz?verbose} lists, in order. */
    List<HealthCheck> readiness();

    /**
     * Makes {@code /readyz} fail permanently, so that load balancers pick another server. Requests
     * are still served.
     */
    void announceShutdown();

    /**
     * Ends all watches as if they had timed out. Later watches end after sending the current state.
     */
    void endWatches();

    @Override
    void close();
}
