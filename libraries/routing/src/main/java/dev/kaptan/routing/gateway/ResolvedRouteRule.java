package dev.kaptan.routing.gateway;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * A route's rule and its resolved backends.
 *
 * @param problem why the rule is invalid, or null; requests that match an invalid rule get an error
 *     response
 */
public record ResolvedRouteRule(
        HTTPRouteRule rule,
        @Nullable GatewayProblem problem,
        List<ResolvedBackend> backends,
        List<ResolvedRequestMirror> mirrors) {

    public ResolvedRouteRule {
        mirrors = List.copyOf(mirrors);
        backends = List.copyOf(backends);
    }

    /** Returns the backends, and those of the mirrors. */
    public Stream<ResolvedBackend> allBackends() {
        return Stream.concat(
                backends.stream(), mirrors.stream().map(ResolvedRequestMirror::backend));
    }

    /**
     * Picks a backend in proportion to its weight, or null if none has a weight. Invalid backends
     * can be picked too.
     *
     * @param random returns a random number below its argument
     */
    public @Nullable ResolvedBackend chooseBackend(IntUnaryOperator random) {
        int sum = backends.stream().mapToInt(ResolvedBackend::weight).sum();
        int left = sum == 0 ? 0 : random.applyAsInt(sum);
        for (var backend : backends) {
            left -= backend.weight();
            if (left < 0) {
                return backend;
            }
        }
        return null;
    }
}
