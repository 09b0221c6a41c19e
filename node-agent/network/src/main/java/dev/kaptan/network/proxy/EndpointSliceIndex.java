package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/** Maps EndpointSlices to their Services. */
public final class EndpointSliceIndex {

    /** The index by Service, shared by all EndpointSlice consumers. */
    public static final CacheIndex<EndpointSlice> INDEX =
            new CacheIndex<>(
                    "service",
                    slice -> Stream.ofNullable(serviceOf(slice)).map(ObjectKey::toString).toList());

    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private EndpointSliceIndex() {}

    /** Returns a slice's Service, or null if it has none. */
    public static @Nullable ObjectKey serviceOf(EndpointSlice slice) {
        var labels = slice.getMetadata().getLabels();
        var name = labels == null ? null : labels.get(SERVICE_NAME);
        return name == null ? null : new ObjectKey(slice.getMetadata().getNamespace(), name);
    }

    /**
     * Returns a Service's slices.
     *
     * @param slices an informer with {@link #INDEX}
     */
    public static List<EndpointSlice> of(Informer<EndpointSlice> slices, ObjectKey service) {
        return slices.store().byIndex(INDEX.name(), service.toString());
    }
}
