package dev.kaptan.state.http;

/** Handles HTTP requests on the client port. May block, and is called concurrently. */
@FunctionalInterface
public interface EndpointHandler {

    EndpointResponse handle(EndpointRequest endpointRequest);
}
