package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.AdmissionRequest;

/**
 * What admission sees of a write. Most writes show the object. A subresource with a kind of its own
 * shows that kind instead.
 */
public interface AdmissionView {

    /** Shows the object itself. */
    AdmissionView OBJECT = new AdmissionView() {};

    /** Shows nothing: admission has already accepted the Binding or Eviction behind the write. */
    AdmissionView NOTHING =
            new AdmissionView() {
                @Override
                public void mutate(AdmissionChain admission, AdmissionRequest write) {}

                @Override
                public void validate(AdmissionChain admission, AdmissionRequest write) {}
            };

    /** Asks mutating admission, and leaves its changes in the object of {@code write}. */
    default void mutate(AdmissionChain admission, AdmissionRequest write) {
        admission.mutate(write);
    }

    /** Asks validating admission. */
    default void validate(AdmissionChain admission, AdmissionRequest write) {
        admission.validate(write);
    }
}
