package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPBackendRefBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRequestMirrorFilter;

/** A RequestMirror filter, which copies {@code numerator} of {@code denominator} requests. */
public record ResolvedRequestMirror(ResolvedBackend backend, int numerator, int denominator) {
    private static final int PERCENT = 100;

    static ResolvedRequestMirror of(
            HTTPRequestMirrorFilter filter,
            GatewayRoute route,
            GatewayReferenceResolver references) {
        var target = filter.getBackendRef();
        var backend =
                ResolvedBackend.of(
                        new HTTPBackendRefBuilder()
                                .withGroup(target.getGroup())
                                .withKind(target.getKind())
                                .withNamespace(target.getNamespace())
                                .withName(target.getName())
                                .withPort(target.getPort())
                                .build(),
                        route,
                        references);
        var fraction = filter.getFraction();
        return fraction == null
                ? new ResolvedRequestMirror(
                        backend, requireNonNullElse(filter.getPercent(), PERCENT), PERCENT)
                : new ResolvedRequestMirror(
                        backend,
                        fraction.getNumerator(),
                        Math.max(1, requireNonNullElse(fraction.getDenominator(), PERCENT)));
    }
}
