package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.StoreErrorCode;

/** The outcome of a call. */
public sealed interface CallOutcome {

    /** The store responded, with this revision in the header. */
    record Succeeded(long revision, ModelResponse modelResponse) implements CallOutcome {}

    /** The store rejected the call and changed nothing. */
    record Rejected(StoreErrorCode reason) implements CallOutcome {}

    /** The response was lost. The call may have taken effect, may do so later, or never will. */
    record Unknown(String text) implements CallOutcome {}
}
