package dev.kaptan.controller.endpointslice;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

/** One API write to the EndpointSlices of a Service. */
sealed interface EndpointSliceStep {
    EndpointSlice slice();

    /** Creates a slice with a generated name. */
    record Create(EndpointSlice slice) implements EndpointSliceStep {}

    record Update(EndpointSlice slice) implements EndpointSliceStep {}

    record Delete(EndpointSlice slice) implements EndpointSliceStep {}
}
