package dev.kaptan.client.gateway;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewaySpec;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A Gateway and its listeners.
 *
 * @param refusal why the Gateway as a whole is not accepted
 */
public record GatewayPlan(
        Gateway gateway, @Nullable Problem refusal, List<ListenerPlan> listeners) {

    public GatewayPlan {
        listeners = List.copyOf(listeners);
    }

    public static GatewayPlan of(Gateway gateway, References references) {
        var spec = gateway.getSpec();
        var namespace = gateway.getMetadata().getNamespace();
        return new GatewayPlan(
                gateway,
                refusal(spec),
                spec.getListeners().stream()
                        .map(each ->
                                ListenerPlan.of(each, namespace, spec.getListeners(), references))
                        .toList());
    }

    /** The listeners that take requests. */
    public List<ListenerPlan> served() {
        return refusal == null
                ? listeners.stream().filter(ListenerPlan::served).toList()
                : List.of();
    }

    private static @Nullable Problem refusal(GatewaySpec spec) {
        var infrastructure = spec.getInfrastructure();
        if (infrastructure != null && infrastructure.getParametersRef() != null) {
            return new Problem(
                    "InvalidParameters", "infrastructure.parametersRef is not supported");
        }
        if (spec.getTls() != null
                && (spec.getTls().getBackend() != null || spec.getTls().getFrontend() != null)) {
            return new Problem("Invalid", "spec.tls is not supported");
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
                : new Problem(
                        "UnsupportedAddress", "only one address of type IPAddress is supported");
    }
}
