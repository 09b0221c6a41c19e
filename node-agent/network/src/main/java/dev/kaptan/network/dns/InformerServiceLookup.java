package dev.kaptan.network.dns;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.network.proxy.EndpointSliceIndex;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Looks up Services and EndpointSlices in informer caches. */
final class InformerServiceLookup implements ServiceLookup {

    private static final CacheIndex<Service> BY_ADDRESS =
            new CacheIndex<>(
                    "cluster-address",
                    service -> {
                        var address = service.getSpec().getClusterIP();
                        return address == null ? List.of() : List.of(address);
                    });

    private static final CacheIndex<EndpointSlice> BY_ENDPOINT =
            new CacheIndex<>(
                    "endpoint-address",
                    slice ->
                            slice.getEndpoints().stream()
                                    .flatMap(endpoint -> endpoint.getAddresses().stream())
                                    .distinct()
                                    .toList());

    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;

    InformerServiceLookup(SharedInformers informers) {
        this.services = informers.of(Service.class).index(BY_ADDRESS);
        this.slices =
                informers
                        .of(EndpointSlice.class)
                        .index(EndpointSliceIndex.INDEX)
                        .index(BY_ENDPOINT);
    }

    private void requireSynced() {
        if (!services.synced() || !slices.synced()) {
            throw new IllegalStateException("the Service cache has not synced yet");
        }
    }

    @Override
    public @Nullable Service find(String namespace, String name) {
        requireSynced();
        return services.store().get(namespace, name);
    }

    @Override
    public boolean hasNamespace(String namespace) {
        requireSynced();
        return !services.store().inNamespace(namespace).isEmpty();
    }

    @Override
    public List<EndpointSlice> slicesOf(Service service) {
        return EndpointSliceIndex.of(slices, ObjectKey.of(service));
    }

    @Override
    public List<Service> withAddress(String address) {
        return services.store().byIndex(BY_ADDRESS.name(), address);
    }

    @Override
    public List<EndpointSlice> withEndpoint(String address) {
        return slices.store().byIndex(BY_ENDPOINT.name(), address);
    }
}
