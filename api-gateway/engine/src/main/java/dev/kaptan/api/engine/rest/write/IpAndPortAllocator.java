package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionAttributes;

/** Allocates cluster-wide exclusive values to objects, namely IPs and ports. */
@FunctionalInterface
public interface IpAndPortAllocator {

    /**
     * Allocates the object's values, writes them into the object and {@linkplain
     * AdmissionAttributes#reserve reserves} them. Deleting the object releases them.
     *
     * @param request a request whose object is prepared but not yet validated
     * @throws dev.kaptan.api.model.status.ApiException Invalid if a value is already allocated or
     *     out of range
     */
    void allocate(AdmissionAttributes request);
}
