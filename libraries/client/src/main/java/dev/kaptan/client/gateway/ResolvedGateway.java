package dev.kaptan.client.gateway;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewaySpec;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A Gateway and the validation results of its listeners.
 *
 * @param rejection why the Gateway as a whole is not accepted, or null if it is
 */
public record ResolvedGateway(
        Gateway gateway, @Nullable GatewayProblem rejection, List<ResolvedListener> listeners) {

    public ResolvedGateway {
        listeners = List.copyOf(listeners);
    }

    public static ResolvedGateway of(Gateway gateway, GatewayReferenceResolver references) {
        var spec = gateway.getSpec();
        var namespace = gateway.getMetadata().getNamespace();
        return new ResolvedGateway(
                gateway,
                rejection(spec),
                spec.getListeners().stream()
                        .map(each ->
                                ResolvedListener.of(
                                        each, namespace, spec.getListeners(), references))
                        .toList());
    }

    /** Returns the valid listeners, or none if the Gateway is not accepted. */
    public List<ResolvedListener> served() {
        return rejection == null
                ? listeners.stream().filter(ResolvedListener::isServed).toList()
                : List.of();
    }

    private static @Nullable GatewayProblem rejection(GatewaySpec spec) {
        var infrastructure = spec.getInfrastructure();
        if (infrastructure != null && infrastructure.getParametersRef() != null) {
            return new GatewayProblem(
                    "InvalidParameters", "infrastructure.parametersRef is not supported");
        }
        if (spec.getTls() != null
                && (spec.getTls().getBackend() != null || spec.getTls().getFrontend() != null)) {
            return new GatewayProblem("Invalid", "spec.tls is not supported");
        }
        var addresses = spec.getAddresses();
        boolean usable =
                addresses.size() <= 1
                        && addresses.stream()
                                .allMatch(each ->
                                        requireNonNullElse(each.getType(), "IPAddress")
                                                .equals("IPAddress"));
        return usable
                ? null
                : new GatewayProblem(
                        "UnsupportedAddress", "only one address of type IPAddress is supported");
    }
}
