package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/** Which EndpointSlices belong to a Service. */
public final class EndpointSliceIndex {

    /** All who follow slices share it. */
    public static final CacheIndex<EndpointSlice> INDEX =
            new CacheIndex<>(
                    "service",
                    slice -> Stream.ofNullable(serviceOf(slice)).map(ObjectKey::toString).toList());

    private static final String SERVICE_NAME = "kubernetes.io/service-name";

    private EndpointSliceIndex() {}

    /** The Service of a slice, or null if it has none. */
    public static @Nullable ObjectKey serviceOf(EndpointSlice slice) {
        var labels = slice.getMetadata().getLabels();
        var name = labels == null ? null : labels.get(SERVICE_NAME);
        return name == null ? null : new ObjectKey(slice.getMetadata().getNamespace(), name);
    }

    /**
     * The slices of a Service.
     *
     * @param slices with {@link #INDEX}
     */
    public static List<EndpointSlice> of(Informer<EndpointSlice> slices, ObjectKey service) {
        return slices.store().by(INDEX.name(), service.toString());
    }
}
