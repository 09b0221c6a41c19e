package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.model.status.ApiException;

/**
 * An admission controller in the chain. Implementations must be thread-safe. {@link #mutate} and
 * {@link #validate} may add warnings and reservations to the request. Both may be called again for
 * the same write, after the previous attempt's reservations have been released.
 */
public interface AdmissionPlugin {

    /**
     * Returns upstream's name for the plugin, which the configuration uses to enable or disable it.
     */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Returns whether the plugin runs when the configuration does not mention it. */
    default boolean isEnabledByDefault() {
        return true;
    }

    /** Returns whether the plugin handles an operation. Most plugins handle only writes. */
    default boolean handles(Operation operation) {
        return operation != Operation.CONNECT;
    }

    /**
     * Mutates the request's object.
     *
     * @throws ApiException to reject the request
     */
    default void mutate(AdmissionRequest request) {}

    /**
     * Validates the object as it would be stored.
     *
     * @throws ApiException to reject the request
     */
    default void validate(AdmissionRequest request) {}
}
