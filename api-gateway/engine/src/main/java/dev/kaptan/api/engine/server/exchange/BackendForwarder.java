package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;

/**
 * Connects clients to the servers behind the API server: kubelets, Pods and extension API servers.
 */
@FunctionalInterface
public interface BackendForwarder {

    BackendForwarder NONE =
            (target, exchange) -> {
                throw ApiException.notImplemented("there is no server behind this one");
            };

    /**
     * @param target a node stream, a proxy target or an extension server, already authorized
     */
    void forward(ApiResponse target, Exchange exchange) throws IOException;
}
