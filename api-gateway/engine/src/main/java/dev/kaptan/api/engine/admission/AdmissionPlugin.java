package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.model.status.ApiException;

/**
 * One rule of the chain. Implementations are safe for many threads. Both methods may warn the
 * client and take things by the request, and both may be called again for the same write, with what
 * the last attempt took given back.
 */
public interface AdmissionPlugin {

    /** Upstream's name of the plug-in, by which the configuration enables and disables it. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Whether it is asked where the configuration does not name it. */
    default boolean onByDefault() {
        return true;
    }

    /** Whether it is asked about an operation. Most plug-ins are about writes only. */
    default boolean handles(Operation operation) {
        return operation != Operation.CONNECT;
    }

    /**
     * Changes the object of the request, or refuses it.
     *
     * @throws ApiException what the client is told
     */
    default void mutate(AdmissionRequest request) {}

    /**
     * Refuses what must not be; sees the object as it would be stored.
     *
     * @throws ApiException what the client is told
     */
    default void validate(AdmissionRequest request) {}
}
