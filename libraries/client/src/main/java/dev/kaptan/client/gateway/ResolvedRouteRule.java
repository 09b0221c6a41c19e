package dev.kaptan.client.gateway;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A rule of a route.
 *
 * @param problem why it is not carried out; its requests are answered with an error
 */
public record ResolvedRouteRule(HTTPRouteRule rule, @Nullable GatewayProblem problem, List<ResolvedBackend> backends) {

    public ResolvedRouteRule {
        backends = List.copyOf(backends);
    }
}
