package dev.kaptan.controller.endpointslice;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.services.ServiceEndpointRules;
import dev.kaptan.controller.services.TargetPortResolver;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the EndpointSlices of a Service with their common metadata. */
final class EndpointSliceFactory {
    static final String SERVICE_NAME = "kubernetes.io/service-name";
    static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    static final String MANAGER = "endpointslice-controller.k8s.io";

    private final Service service;
    private final IpFamily family;
    private final Map<String, String> labels;

    EndpointSliceFactory(Service service, IpFamily family) {
        this.family = family;
        this.service = service;
        labels = labels(service);
    }

    private static Map<String, String> labels(Service service) {
        var own = service.getMetadata().getLabels();
        var labels = new HashMap<String, String>(own == null ? Map.of() : own);
        labels.remove(ServiceEndpointRules.HEADLESS_LABEL);
        if (ServiceEndpointRules.isHeadless(service)) {
            labels.put(ServiceEndpointRules.HEADLESS_LABEL, "");
        }
        labels.put(SERVICE_NAME, service.getMetadata().getName());
        labels.put(MANAGED_BY, MANAGER);
        return labels;
    }

    EndpointSlice create(List<TargetPortResolver.ResolvedPort> ports, List<Endpoint> endpoints) {
        var name = service.getMetadata().getName();
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withGenerateName(name + "-")
                .withNamespace(service.getMetadata().getNamespace())
                .withLabels(labels)
                .withOwnerReferences(OwnerReferences.controllerReference(service))
                .endMetadata()
                .withAddressType(family.toString())
                .withPorts(ports.stream().map(EndpointSliceFactory::port).toList())
                .withEndpoints(endpoints)
                .build();
    }

    EndpointSlice update(EndpointSlice slice, List<Endpoint> endpoints) {
        return new EndpointSliceBuilder(slice)
                .editMetadata()
                .withLabels(labels)
                .endMetadata()
                .withEndpoints(endpoints)
                .build();
    }

    /** Returns a copy of {@code slice} with the ports and endpoints of {@code content}. */
    EndpointSlice replace(EndpointSlice slice, EndpointSlice content) {
        return new EndpointSliceBuilder(update(slice, content.getEndpoints()))
                .withPorts(content.getPorts())
                .build();
    }

    boolean hasLabels(EndpointSlice slice) {
        return labels.equals(slice.getMetadata().getLabels());
    }

    private static EndpointPort port(TargetPortResolver.ResolvedPort port) {
        return new EndpointPort(port.appProtocol(), port.name(), port.port(), port.protocol());
    }

    /** Returns a slice's ports in normalized form for comparison. */
    static List<TargetPortResolver.ResolvedPort> ports(EndpointSlice slice) {
        return slice.getPorts().stream()
                .map(port ->
                        new TargetPortResolver.ResolvedPort(
                                port.getName() == null ? "" : port.getName(),
                                port.getProtocol() == null ? "TCP" : port.getProtocol(),
                                port.getPort() == null ? 0 : port.getPort(),
                                port.getAppProtocol()))
                .toList();
    }
}
