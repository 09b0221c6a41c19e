package dev.kaptan.robustness.model;

import java.util.List;

/** The effect of a request on a state. */
public sealed interface ModelTransition {

    /** The request succeeded. {@code next} is the same state if nothing changed. */
    record Applied(ModelState next, ModelResponse modelResponse, List<ModelEvent> changes)
            implements ModelTransition {
        public Applied {
            changes = List.copyOf(changes);
        }
    }

    record Rejected(StoreErrorCode reason) implements ModelTransition {}
}
