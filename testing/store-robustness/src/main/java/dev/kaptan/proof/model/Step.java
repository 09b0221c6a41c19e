package dev.kaptan.proof.model;

import java.util.List;

/** The effect of a request on a state. */
public sealed interface Step {

    /** The request succeeded; {@code next} is the same state when it changed nothing. */
    record Done(State next, Answer answer, List<Change> changes) implements Step {
        public Done {
            changes = List.copyOf(changes);
        }
    }

    record Refused(Refusal reason) implements Step {}
}
