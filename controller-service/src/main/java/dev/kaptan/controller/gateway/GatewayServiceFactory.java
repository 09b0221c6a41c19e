package dev.kaptan.controller.gateway;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.routing.gateway.GatewayProblem;
import dev.kaptan.routing.gateway.GatewayServiceMetadata;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.RouteKind;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewaySpecAddress;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds the Service of type LoadBalancer that gives a Gateway its address. */
final class GatewayServiceFactory {

    private GatewayServiceFactory() {}

    /**
     * Returns the desired Service for a Gateway, or null if it has no valid listener.
     *
     * @param existing the existing Service; null if there is none
     */
    static @Nullable Service desiredService(ResolvedGateway plan, @Nullable Service existing) {
        var ports =
                plan.served().stream()
                        .map(each ->
                                port(
                                        each.listener().getPort(),
                                        each.streamKind() == RouteKind.UDP ? "UDP" : "TCP",
                                        existing))
                        .distinct()
                        .sorted(
                                Comparator.comparing(ServicePort::getPort)
                                        .thenComparing(ServicePort::getProtocol))
                        .toList();
        if (ports.isEmpty()) {
            return null;
        }
        var gateway = plan.gateway();
        var key = GatewayServiceMetadata.keyOf(gateway);
        return (existing == null ? new ServiceBuilder() : new ServiceBuilder(existing))
                .editOrNewMetadata()
                .withNamespace(key.namespace())
                .withName(key.name())
                .addToLabels(labels(gateway))
                .addToAnnotations(annotations(gateway))
                .withOwnerReferences(OwnerReferences.controllerReference(gateway))
                .endMetadata()
                .editOrNewSpec()
                .withType("LoadBalancer")
                .withIpFamilyPolicy("PreferDualStack")
                .withExternalTrafficPolicy("Local") // preserves the client's source IP
                .withLoadBalancerIP(requestedAddress(gateway))
                .withPorts(ports)
                .endSpec()
                .build();
    }

    /** Returns the Service port for a number, reusing an existing port to keep its nodePort. */
    private static ServicePort port(int number, String protocol, @Nullable Service existing) {
        return existing == null
                ? named(number, protocol)
                : existing.getSpec().getPorts().stream()
                        .filter(each ->
                                each.getPort() == number && protocol.equals(each.getProtocol()))
                        .findFirst()
                        .orElseGet(() -> named(number, protocol));
    }

    private static ServicePort named(int number, String protocol) {
        return new ServicePortBuilder()
                .withName((protocol.equals("UDP") ? "udp-" : "port-") + number)
                .withPort(number)
                .withProtocol(protocol)
                .build();
    }

    private static Map<String, String> labels(Gateway gateway) {
        var infrastructure = gateway.getSpec().getInfrastructure();
        var labels = new HashMap<String, String>();
        if (infrastructure != null && infrastructure.getLabels() != null) {
            labels.putAll(infrastructure.getLabels());
        }
        labels.putAll(GatewayServiceMetadata.labelsOf(gateway));
        return labels;
    }

    private static Map<String, String> annotations(Gateway gateway) {
        var infrastructure = gateway.getSpec().getInfrastructure();
        return infrastructure == null || infrastructure.getAnnotations() == null
                ? Map.of()
                : infrastructure.getAnnotations();
    }

    /** Returns the address that the user requested, or null. */
    private static @Nullable String requestedAddress(Gateway gateway) {
        return gateway.getSpec().getAddresses().stream()
                .map(GatewaySpecAddress::getValue)
                .filter(value -> value != null && !value.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the Service's load balancer IP; null if it has none or the Gateway now requests
     * another, or several.
     */
    static @Nullable String assignedAddress(Gateway gateway, @Nullable Service service) {
        var status = service == null ? null : service.getStatus();
        List<LoadBalancerIngress> ingress =
                status == null || status.getLoadBalancer() == null
                        ? List.of()
                        : status.getLoadBalancer().getIngress();
        var desired = requestedAddress(gateway);
        return ingress.stream()
                .map(LoadBalancerIngress::getIp)
                .filter(Objects::nonNull)
                .filter(ip -> desired == null || desired.equals(ip))
                .filter(ip -> gateway.getSpec().getAddresses().size() <= 1)
                .findFirst()
                .orElse(null);
    }

    /** Returns why a Gateway has no address. */
    static GatewayProblem missingAddressProblem(Gateway gateway) {
        if (gateway.getSpec().getAddresses().size() > 1) {
            return new GatewayProblem("AddressNotUsable", "a Gateway can have only one address");
        }
        var desired = requestedAddress(gateway);
        var key = GatewayServiceMetadata.keyOf(gateway);
        return desired == null
                ? new GatewayProblem(
                        "AddressNotAssigned", "Service %s has no address yet".formatted(key))
                : new GatewayProblem(
                        "AddressNotUsable",
                        "Service %s did not get the address %s; see its events"
                                .formatted(key, desired));
    }
}
