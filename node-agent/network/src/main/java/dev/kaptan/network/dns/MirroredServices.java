package dev.kaptan.network.dns;

import dev.kaptan.client.cache.Index;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.proxy.ServiceSlices;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Reads what informers mirror. */
final class MirroredServices implements Services {

    private static final Index<Service> BY_ADDRESS =
            new Index<>(
                    "cluster-address",
                    service -> {
                        var address = service.getSpec().getClusterIP();
                        return address == null ? List.of() : List.of(address);
                    });

    private static final Index<EndpointSlice> BY_ENDPOINT =
            new Index<>(
                    "endpoint-address",
                    slice ->
                            slice.getEndpoints().stream()
                                    .flatMap(endpoint -> endpoint.getAddresses().stream())
                                    .distinct()
                                    .toList());

    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;

    MirroredServices(Informers informers) {
        this.services = informers.of(Service.class).index(BY_ADDRESS);
        this.slices =
                informers.of(EndpointSlice.class).index(ServiceSlices.INDEX).index(BY_ENDPOINT);
    }

    private void requireLists() {
        if (!services.synced() || !slices.synced()) {
            throw new IllegalStateException("Services are not known yet");
        }
    }

    @Override
    public @Nullable Service find(String namespace, String name) {
        requireLists();
        return services.store().get(namespace, name);
    }

    @Override
    public boolean hasNamespace(String namespace) {
        requireLists();
        return !services.store().inNamespace(namespace).isEmpty();
    }

    @Override
    public List<EndpointSlice> slicesOf(Service service) {
        return ServiceSlices.of(slices, ObjectKey.of(service));
    }

    @Override
    public List<Service> withAddress(String address) {
        return services.store().by(BY_ADDRESS.name(), address);
    }

    @Override
    public List<EndpointSlice> withEndpoint(String address) {
        return slices.store().by(BY_ENDPOINT.name(), address);
    }
}
