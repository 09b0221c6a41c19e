package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

/** Answers requests that the engine would have a gateway pass on to a node, Pod or extension. */
@FunctionalInterface
public interface ProxiedRequestHandler {
    ProxiedRequestHandler NONE =
            (request, method) -> {
                throw ApiException.notImplemented("there is no server behind this one");
            };

    /**
     * The answer of such a server.
     *
     * @param request any but a {@link ApiResponse.Document} or {@link ApiResponse.Watch}
     * @throws ApiException where there is none
     */
    ApiResponse.Document answer(ApiResponse request, String method);
}
