package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.RejectionReason;

/** How a call ended. */
public sealed interface CallOutcome {

    /** The store answered, with this revision in the header. */
    record Succeeded(long revision, ModelResponse answer) implements CallOutcome {}

    /** The store refused the call and changed nothing. */
    record Rejected(RejectionReason reason) implements CallOutcome {}

    /** The answer was lost: the call took effect, will take effect, or never does. */
    record Unknown(String text) implements CallOutcome {}
}
