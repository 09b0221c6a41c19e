package dev.kaptan.network.http;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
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

    /** Returns a selector that skips the Pods that NetworkPolicies close to the proxy. */
    default BackendSelector allowedBy(NetworkPolicyCheck policies) {
        return (serviceBackend, tried) -> {
            var skipped = tried;
            var endpoint = choose(serviceBackend, skipped);
            while (endpoint != null
                    && !policies.allows(
                            endpoint.address(), endpoint.port(), serviceBackend.chosenBy())) {
                skipped = new ArrayList<>(skipped);
                skipped.add(endpoint);
                endpoint = choose(serviceBackend, skipped);
            }
            return endpoint;
        };
    }
}
