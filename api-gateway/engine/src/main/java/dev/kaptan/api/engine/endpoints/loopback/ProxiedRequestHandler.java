package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

/** Handles requests that a gateway would proxy to a node, Pod or extension API server. */
@FunctionalInterface
public interface ProxiedRequestHandler {
    ProxiedRequestHandler NONE =
            (request, method) -> {
                throw ApiException.notImplemented("there is no server behind this one");
            };

    /**
     * Returns the target server's response.
     *
     * @param request the engine's description of the target: any type except {@link
     *     ApiResponse.Document} and {@link ApiResponse.Watch}
     * @throws ApiException if there is no such server
     */
    ApiResponse.Document handle(ApiResponse request, String method);
}
