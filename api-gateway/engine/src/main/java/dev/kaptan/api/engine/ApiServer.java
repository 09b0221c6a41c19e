package dev.kaptan.api.engine;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.endpoints.discovery.HealthCheck;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import java.util.List;

/**
 * The API server without its transport. The caller authenticates the user and asks the {@link
 * #authorizer()} before it calls {@link #serve}. All methods are thread-safe.
 */
public interface ApiServer extends AutoCloseable {

    /**
     * Starts a server: brings the bootstrap objects about (namespaces, RBAC, the Service {@code kubernetes}) and answers from then on.
     * @throws dev.kaptan.api.engine.storage.StoreException where the store cannot be reached
     */
    static ApiServer start(ApiServerConfig config) {
        return ApiServerEngine.start(config);
    }

    /**
     * Answers a request; blocks until the answer is known (a watch's frames come later).
     *
     * @throws ApiException with the Status to send where the request fails
     */
    ApiResponse serve(ApiRequest request);

    /** Decides what users may do; from memory, unless a webhook is asked. */
    Authorizer authorizer();

    /** How requests share the server, answered from memory. The caller keeps to it. */
    FlowControlRules flowRules();

    /**
     * Verifies the tokens that objects of the cluster stand behind: those of service accounts, with
     * what they are bound to, and bootstrap tokens.
     */
    TokenAuthenticator tokens();

    /** What {@code /readyz?verbose} lists, in its order. */
    List<HealthCheck> readiness();

    /**
     * Makes {@code /readyz} fail for good, so that balancers choose another server. All requests
     * are served as before.
     */
    void announceShutdown();

    /**
     * Ends all watches as if their time was over. From now on each ends when it has shown what is
     * there.
     */
    void endWatches();

    @Override
    void close();
}
