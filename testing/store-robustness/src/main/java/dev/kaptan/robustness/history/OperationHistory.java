package dev.kaptan.robustness.history;

import dev.kaptan.robustness.model.ModelState;

import java.util.List;

/**
 * The calls and watch events recorded between two moments at which no writes were in flight.
 *
 * @param before the state at the start
 * @param lastRevision the store's revision at the end
 * @param pending earlier calls with unknown outcome that may have taken effect since
 */
public record OperationHistory(
        ModelState before,
        long lastRevision,
        List<RecordedCall> pending,
        List<RecordedCall> calls,
        List<WatchSession> watches) {

    public OperationHistory {
        pending = List.copyOf(pending);
        calls = List.copyOf(calls);
        watches = List.copyOf(watches);
    }
}
