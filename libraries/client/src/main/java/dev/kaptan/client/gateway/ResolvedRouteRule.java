package dev.kaptan.client.gateway;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * An HTTPRoute rule and its resolved backends.
 *
 * @param problem why the rule is invalid, or null; requests that match an invalid rule get an error
 *     response
 */
public record ResolvedRouteRule(
        HTTPRouteRule rule, @Nullable GatewayProblem problem, List<ResolvedBackend> backends) {

    public ResolvedRouteRule {
        backends = List.copyOf(backends);
    }
}
