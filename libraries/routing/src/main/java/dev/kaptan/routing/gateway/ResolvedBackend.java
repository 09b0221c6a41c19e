package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPBackendRef;

import org.jspecify.annotations.Nullable;

/**
 * A backend Service of a route rule.
 *
 * @param servicePort null if the backend is unusable
 * @param problem why the backend is unusable, or null; requests routed to an unusable backend get
 *     an error response
 */
public record ResolvedBackend(
        HTTPBackendRef reference,
        ObjectKey service,
        @Nullable ServicePort servicePort,
        @Nullable GatewayProblem problem) {

    static ResolvedBackend of(
            HTTPBackendRef reference, GatewayRoute route, GatewayReferenceResolver references) {
        var key =
                new ObjectKey(
                        requireNonNullElse(reference.getNamespace(), route.namespace()),
                        reference.getName());
        var service = references.service(key);
        var problem = problem(reference, route, key, references);
        if (problem != null || service == null) {
            return new ResolvedBackend(reference, key, null, problem);
        }
        var protocol = route.kind() == RouteKind.UDP ? "UDP" : "TCP";
        for (var port : service.getSpec().getPorts()) {
            if (port.getPort().equals(reference.getPort())
                    && protocol.equals(requireNonNullElse(port.getProtocol(), "TCP"))) {
                return new ResolvedBackend(reference, key, port, null);
            }
        }
        return new ResolvedBackend(
                reference,
                key,
                null,
                new GatewayProblem(
                        "BackendNotFound",
                        "Service %s has no %s port %s"
                                .formatted(key, protocol, reference.getPort())));
    }

    /** Returns the number of the Service port. */
    public int port() {
        return requireNonNullElse(reference.getPort(), 0);
    }

    /** Returns the backend's weight, relative to the sum of all weights in the rule. */
    public int weight() {
        return requireNonNullElse(reference.getWeight(), 1);
    }

    private static @Nullable GatewayProblem problem(
            HTTPBackendRef reference,
            GatewayRoute route,
            ObjectKey key,
            GatewayReferenceResolver references) {
        if (!requireNonNullElse(reference.getGroup(), "").isEmpty()
                || !requireNonNullElse(reference.getKind(), "Service").equals("Service")) {
            return new GatewayProblem(
                    "InvalidKind",
                    "backends of kind %s are not supported".formatted(reference.getKind()));
        }
        var rejection =
                references.checkPermitted(route.kind().kind(), route.namespace(), "Service", key);
        return rejection == null ? problem(key, references.service(key)) : rejection;
    }

    private static @Nullable GatewayProblem problem(ObjectKey key, @Nullable Service service) {
        if (service == null) {
            return new GatewayProblem("BackendNotFound", "there is no Service " + key);
        }
        return "ExternalName".equals(service.getSpec().getType())
                ? new GatewayProblem(
                        "InvalidKind",
                        "Service %s has type ExternalName, which is not supported".formatted(key))
                : null;
    }
}
