package dev.kaptan.client.gateway;

import dev.kaptan.client.cache.ObjectKey;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPBackendRef;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/**
 * A Service that gets requests of a rule.
 *
 * @param port of the Service
 * @param problem why it gets none; its part of the requests is answered with an error
 */
public record ResolvedBackend(
        HTTPBackendRef reference, ObjectKey service, int port, @Nullable GatewayProblem problem) {

    /** Protocols of KEP-3726 that are not spoken to Pods. */
    private static final Set<String> UNSPOKEN = Set.of("kubernetes.io/h2c", "kubernetes.io/wss");

    static ResolvedBackend of(HTTPBackendRef reference, String namespace, GatewayReferenceResolver references) {
        var key =
                new ObjectKey(
                        requireNonNullElse(reference.getNamespace(), namespace),
                        reference.getName());
        int port = requireNonNullElse(reference.getPort(), 0);
        return new ResolvedBackend(
                reference, key, port, problem(reference, namespace, key, port, references));
    }

    /** Its part of the requests, in proportion to the sum of all. */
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
        var refusal = references.refusal("HTTPRoute", namespace, "Service", key);
        return refusal == null ? problem(key, references.service(key), port) : refusal;
    }

    private static @Nullable GatewayProblem problem(ObjectKey key, @Nullable Service service, int port) {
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
                return protocol != null && UNSPOKEN.contains(protocol)
                        ? new GatewayProblem(
                                "UnsupportedProtocol",
                                "Service %s has appProtocol %s, which is not supported"
                                        .formatted(key, protocol))
                        : null;
            }
        }
        return new GatewayProblem("BackendNotFound", "Service %s has no port %d".formatted(key, port));
    }
}
