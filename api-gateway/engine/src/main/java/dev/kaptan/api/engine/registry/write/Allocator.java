package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionRequest;

/** Gives objects what they hold exclusively in the whole cluster: addresses and ports. */
@FunctionalInterface
public interface Allocator {

    /**
     * Takes what the object shall hold, writes it into the object, and {@linkplain
     * AdmissionRequest#reserve reserves} it. Where the object goes, what it held goes with it.
     *
     * @param request whose object is prepared but not yet validated
     * @throws dev.kaptan.api.model.status.ApiException Invalid where something is taken or out of
     *     range
     */
    void allocate(AdmissionRequest request);
}
