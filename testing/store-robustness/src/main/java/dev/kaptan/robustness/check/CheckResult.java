package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.ModelState;

import java.util.List;

/**
 * The result of checking a history of calls.
 *
 * @param after the final state, from which the next history starts
 * @param pending unanswered calls that have had no effect yet but still may
 * @param recovered the number of unanswered calls that did take effect
 */
public record CheckResult(
        List<Violation> violations, ModelState after, List<RecordedCall> pending, int recovered) {

    public CheckResult {
        violations = List.copyOf(violations);
        pending = List.copyOf(pending);
    }

    public boolean isClean() {
        return violations.isEmpty();
    }
}
