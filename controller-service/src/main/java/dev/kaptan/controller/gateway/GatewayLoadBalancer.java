package dev.kaptan.controller.gateway;

import dev.kaptan.client.gateway.GatewayProblem;
import dev.kaptan.client.gateway.GatewayService;
import dev.kaptan.client.gateway.ResolvedGateway;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewaySpecAddress;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The Service of type LoadBalancer that gives a Gateway its address. */
final class GatewayLoadBalancer {

    private GatewayLoadBalancer() {}

    /**
     * The Service as it should be; null if no listener is served.
     *
     * @param there as it is; null if there is none
     */
    static @Nullable Service wanted(ResolvedGateway plan, @Nullable Service there) {
        var ports =
                plan.served().stream()
                        .map(each -> each.listener().getPort())
                        .distinct()
                        .sorted()
                        .map(port -> port(port, there))
                        .toList();
        if (ports.isEmpty()) {
            return null;
        }
        var gateway = plan.gateway();
        var key = GatewayService.keyOf(gateway);
        return (there == null ? new ServiceBuilder() : new ServiceBuilder(there))
                .editOrNewMetadata()
                .withNamespace(key.namespace())
                .withName(key.name())
                .addToLabels(labels(gateway))
                .addToAnnotations(annotations(gateway))
                .withOwnerReferences(OwnerReferences.controllerReference(gateway))
                .endMetadata()
                .editOrNewSpec()
                .withType("LoadBalancer")
                .withExternalTrafficPolicy("Local") // so that Pods see who asks
                .withLoadBalancerIP(address(gateway))
                .withPorts(ports)
                .endSpec()
                .build();
    }

    /** What the API server has added to a port stays. */
    private static ServicePort port(int number, @Nullable Service there) {
        return there == null
                ? named(number)
                : there.getSpec().getPorts().stream()
                        .filter(each -> each.getPort() == number)
                        .findFirst()
                        .orElseGet(() -> named(number));
    }

    private static ServicePort named(int number) {
        return new ServicePortBuilder().withName("port-" + number).withPort(number).build();
    }

    private static Map<String, String> labels(Gateway gateway) {
        var infrastructure = gateway.getSpec().getInfrastructure();
        var labels = new HashMap<String, String>();
        if (infrastructure != null && infrastructure.getLabels() != null) {
            labels.putAll(infrastructure.getLabels());
        }
        labels.putAll(GatewayService.labelsOf(gateway));
        return labels;
    }

    private static Map<String, String> annotations(Gateway gateway) {
        var infrastructure = gateway.getSpec().getInfrastructure();
        return infrastructure == null || infrastructure.getAnnotations() == null
                ? Map.of()
                : infrastructure.getAnnotations();
    }

    /** The one that the user asks for. */
    private static @Nullable String address(Gateway gateway) {
        return gateway.getSpec().getAddresses().stream()
                .map(GatewaySpecAddress::getValue)
                .filter(value -> value != null && !value.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /**
     * The address that a Service has got; null for none, and for one that nobody wants any more.
     */
    static @Nullable String given(Gateway gateway, @Nullable Service service) {
        var status = service == null ? null : service.getStatus();
        List<LoadBalancerIngress> ingress =
                status == null || status.getLoadBalancer() == null
                        ? List.of()
                        : status.getLoadBalancer().getIngress();
        var wanted = address(gateway);
        return ingress.stream()
                .map(LoadBalancerIngress::getIp)
                .filter(Objects::nonNull)
                .filter(ip -> wanted == null || wanted.equals(ip))
                .findFirst()
                .orElse(null);
    }

    /** Why a Gateway has no address. */
    static GatewayProblem missing(Gateway gateway) {
        var wanted = address(gateway);
        var key = GatewayService.keyOf(gateway);
        return wanted == null
                ? new GatewayProblem("AddressNotAssigned", "Service %s has no address yet".formatted(key))
                : new GatewayProblem(
                        "AddressNotUsable",
                        "Service %s did not get the address %s; its events say why"
                                .formatted(key, wanted));
    }
}
