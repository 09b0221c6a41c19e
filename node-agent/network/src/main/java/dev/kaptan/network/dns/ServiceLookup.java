package dev.kaptan.network.dns;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The objects that names come from. */
interface ServiceLookup {

    @Nullable Service find(String namespace, String name);

    /** Whether a namespace has any Service. */
    boolean hasNamespace(String namespace);

    List<EndpointSlice> slicesOf(Service service);

    /** Those with a cluster address, which may be one of several. */
    List<Service> withAddress(String address);

    /** Those that have an endpoint of an address. */
    List<EndpointSlice> withEndpoint(String address);
}
