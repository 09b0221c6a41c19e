package dev.kaptan.network.dns;

import dev.kaptan.network.proxy.EndpointSliceIndex;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

final class FakeServices implements ServiceLookup {

    private final List<Service> services;
    private final List<EndpointSlice> slices;

    FakeServices(List<Service> services, List<EndpointSlice> slices) {
        this.services = services;
        this.slices = new ArrayList<>(slices);
    }

    void add(List<EndpointSlice> more) {
        slices.addAll(more);
    }

    @Override
    public Service find(String namespace, String name) {
        return services.stream()
                .filter(service -> service.getMetadata().getNamespace().equals(namespace))
                .filter(service -> service.getMetadata().getName().equals(name))
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean hasNamespace(String namespace) {
        return services.stream()
                .anyMatch(each -> each.getMetadata().getNamespace().equals(namespace));
    }

    @Override
    public List<EndpointSlice> slicesOf(Service service) {
        return slices.stream()
                .filter(slice -> ObjectKey.of(service).equals(EndpointSliceIndex.serviceOf(slice)))
                .toList();
    }

    @Override
    public List<Service> withAddress(InetAddress address) {
        return services.stream()
                .filter(service ->
                        address.getHostAddress().equals(service.getSpec().getClusterIP()))
                .toList();
    }

    @Override
    public List<EndpointSlice> withEndpoint(InetAddress address) {
        return slices.stream()
                .filter(slice ->
                        slice.getEndpoints().stream()
                                .anyMatch(each ->
                                        each.getAddresses().contains(address.getHostAddress())))
                .toList();
    }
}
