package dev.kaptan.proof.check;

import dev.kaptan.proof.history.Call;
import dev.kaptan.proof.model.State;

import java.util.List;

/**
 * The result of a check.
 *
 * @param after the state at the end, where the next history starts
 * @param pending calls that have had no effect yet but still may
 * @param recovered number of calls without an answer that did take effect
 */
public record Verdict(List<Violation> violations, State after, List<Call> pending, int recovered) {

    public Verdict {
        violations = List.copyOf(violations);
        pending = List.copyOf(pending);
    }

    public boolean isClean() {
        return violations.isEmpty();
    }
}
