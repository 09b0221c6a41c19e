package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.StoreErrorCode;

/** The outcome of a call. */
public sealed interface CallOutcome {

    /** The call succeeded. {@code revision} is from the response header. */
    record Succeeded(long revision, ModelResponse modelResponse) implements CallOutcome {}

    /** The store rejected the call and changed nothing. */
    record Rejected(StoreErrorCode reason) implements CallOutcome {}

    /** No response arrived. The call may have taken effect already, or may do so later or never. */
    record Unknown(String text) implements CallOutcome {}
}
