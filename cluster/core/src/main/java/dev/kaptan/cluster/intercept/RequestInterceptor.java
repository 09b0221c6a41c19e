package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

/** Observes or changes the requests of a test's clients. */
@FunctionalInterface
public interface RequestInterceptor {

    RequestInterceptor NONE = (request, next) -> next.proceed();

    /** The remaining interceptors and the API server. */
    @FunctionalInterface
    interface Next {
        ApiResponse proceed() throws InterruptedException;
    }

    /**
     * Handles a request.
     *
     * @throws ApiException to respond with an error
     * @throws ResponseLostException to close the connection without a response
     */
    ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException;
}
