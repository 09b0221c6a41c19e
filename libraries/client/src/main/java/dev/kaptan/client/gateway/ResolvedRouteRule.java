package dev.kaptan.client.gateway;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * An evaluated HTTPRoute rule.
 *
 * @param problem why the rule cannot be served; matching requests get an error response
 */
public record ResolvedRouteRule(
        HTTPRouteRule rule, @Nullable GatewayProblem problem, List<ResolvedBackend> backends) {

    public ResolvedRouteRule {
        backends = List.copyOf(backends);
    }
}
