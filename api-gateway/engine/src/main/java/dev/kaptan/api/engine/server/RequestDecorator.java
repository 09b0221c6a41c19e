package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import java.io.IOException;
import java.util.function.Supplier;

/** Wraps the authorization and execution of authenticated requests. Tests inject faults here. */
@FunctionalInterface
public interface RequestDecorator {

    RequestDecorator NONE = (request, next) -> next.get();

    /**
     * Returns the response to send.
     *
     * @param request its body can be read any number of times
     * @param next authorizes and executes the request
     * @throws ApiException to respond with an error
     * @throws IOException to close the connection without a response
     */
    ApiResponse serve(ApiRequest request, Supplier<ApiResponse> next)
            throws IOException, InterruptedException;
}
