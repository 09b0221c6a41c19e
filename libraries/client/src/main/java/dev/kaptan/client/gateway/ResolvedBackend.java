package dev.kaptan.client.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPBackendRef;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * A backend Service of a route rule.
 *
 * @param port the Service port
 * @param problem why the backend is unusable, or null; requests routed to an unusable backend get
 *     an error response
 */
public record ResolvedBackend(
        HTTPBackendRef reference, ObjectKey service, int port, @Nullable GatewayProblem problem) {

    /** The {@code appProtocol} values (KEP-3726) that are not supported for backends. */
    private static final Set<String> UNSUPPORTED_APP_PROTOCOLS =
            Set.of("kubernetes.io/h2c", "kubernetes.io/wss");

    static ResolvedBackend of(
            HTTPBackendRef reference, String namespace, GatewayReferenceResolver references) {
        var key =
                new ObjectKey(
                        requireNonNullElse(reference.getNamespace(), namespace),
                        reference.getName());
        int port = requireNonNullElse(reference.getPort(), 0);
        return new ResolvedBackend(
                reference, key, port, problem(reference, namespace, key, port, references));
    }

    /** Returns the backend's weight, relative to the sum of all weights in the rule. */
    public int weight() {
        return requireNonNullElse(reference.getWeight(), 1);
    }

    private static @Nullable GatewayProblem problem(
            HTTPBackendRef reference,
            String namespace,
            ObjectKey key,
            int port,
            GatewayReferenceResolver references) {
        if (!requireNonNullElse(reference.getGroup(), "").isEmpty()
                || !requireNonNullElse(reference.getKind(), "Service").equals("Service")) {
            return new GatewayProblem(
                    "InvalidKind",
                    "backends of kind %s are not supported".formatted(reference.getKind()));
        }
        var rejection = references.checkPermitted("HTTPRoute", namespace, "Service", key);
        return rejection == null ? problem(key, references.service(key), port) : rejection;
    }

    private static @Nullable GatewayProblem problem(
            ObjectKey key, @Nullable Service service, int port) {
        if (service == null) {
            return new GatewayProblem("BackendNotFound", "there is no Service " + key);
        }
        if ("ExternalName".equals(service.getSpec().getType())) {
            return new GatewayProblem(
                    "InvalidKind",
                    "Service %s has type ExternalName, which is not supported".formatted(key));
        }
        for (var each : service.getSpec().getPorts()) {
            if (each.getPort() == port) {
                var protocol = each.getAppProtocol();
                return protocol != null && UNSUPPORTED_APP_PROTOCOLS.contains(protocol)
                        ? new GatewayProblem(
                                "UnsupportedProtocol",
                                "Service %s has appProtocol %s, which is not supported"
                                        .formatted(key, protocol))
                        : null;
            }
        }
        return new GatewayProblem(
                "BackendNotFound", "Service %s has no port %d".formatted(key, port));
    }
}
