package dev.kaptan.proof.history;

import dev.kaptan.proof.model.State;

import java.util.List;

/**
 * All observations between two moments without writes in flight.
 *
 * @param before the state at the first moment
 * @param lastRevision the store's revision at the second moment
 * @param pending earlier calls with unknown outcome that may have taken effect since
 */
public record History(
        State before,
        long lastRevision,
        List<Call> pending,
        List<Call> calls,
        List<WatchSession> watches) {

    public History {
        pending = List.copyOf(pending);
        calls = List.copyOf(calls);
        watches = List.copyOf(watches);
    }
}
