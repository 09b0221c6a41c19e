package dev.kaptan.network.http;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Selects a backend endpoint of a Service. */
@FunctionalInterface
public interface BackendSelector {

    /**
     * Selects an endpoint.
     *
     * @param tried the endpoints that already failed for this request
     * @return null if no other endpoint is ready
     */
    @Nullable BackendEndpoint choose(ServiceBackend serviceBackend, List<BackendEndpoint> tried);
}
