package dev.kaptan.proof.history;

import dev.kaptan.proof.model.Answer;
import dev.kaptan.proof.model.Refusal;

/** How a call ended. */
public sealed interface Outcome {

    /** The store answered, with this revision in the header. */
    record Answered(long revision, Answer answer) implements Outcome {}

    /** The store refused the call and changed nothing. */
    record Refused(Refusal reason) implements Outcome {}

    /** The answer was lost: the call took effect, will take effect, or never does. */
    record Unknown(String text) implements Outcome {}
}
