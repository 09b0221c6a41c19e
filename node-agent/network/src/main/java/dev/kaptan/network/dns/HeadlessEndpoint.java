package dev.kaptan.network.dns;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * An endpoint of a headless Service, which has its own DNS name.
 *
 * @param label the Pod's hostname, or else its address with dashes
 */
record HeadlessEndpoint(String label, String address, List<EndpointPort> ports) {

    /** Returns the ready IPv4 endpoints of the EndpointSlices. */
    static Stream<HeadlessEndpoint> of(Collection<EndpointSlice> slices) {
        return slices.stream()
                .filter(slice -> "IPv4".equals(slice.getAddressType()))
                .flatMap(slice ->
                        slice.getEndpoints().stream()
                                .filter(HeadlessEndpoint::isReady)
                                .map(endpoint -> of(endpoint, slice)));
    }

    private static boolean isReady(Endpoint endpoint) {
        return endpoint.getConditions() == null
                || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }

    private static HeadlessEndpoint of(Endpoint endpoint, EndpointSlice slice) {
        var address = endpoint.getAddresses().getFirst();
        var host = endpoint.getHostname();
        return new HeadlessEndpoint(
                host == null || host.isEmpty() ? address.replace('.', '-') : host,
                address,
                requireNonNullElse(slice.getPorts(), List.of()));
    }
}
