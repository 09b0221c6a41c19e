package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.AdmissionChain;

/**
 * Determines which object admission sees for a write. Usually it is the object itself, but a
 * subresource with its own kind presents that kind instead.
 */
public interface AdmissionView {

    /** Presents the object itself. */
    AdmissionView OBJECT = new AdmissionView() {};

    /** Skips admission, for a write caused by a Binding or Eviction that was already admitted. */
    AdmissionView NOTHING =
            new AdmissionView() {
                @Override
                public void mutate(AdmissionChain admission, AdmissionAttributes write) {}

                @Override
                public void validate(AdmissionChain admission, AdmissionAttributes write) {}
            };

    /** Runs mutating admission and leaves its changes in the object of {@code write}. */
    default void mutate(AdmissionChain admission, AdmissionAttributes write) {
        admission.mutate(write);
    }

    /** Runs validating admission. */
    default void validate(AdmissionChain admission, AdmissionAttributes write) {
        admission.validate(write);
    }
}
