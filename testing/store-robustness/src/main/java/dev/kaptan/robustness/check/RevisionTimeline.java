package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.ModelEvent;
import dev.kaptan.robustness.model.ModelState;

import java.util.List;
import java.util.Map;

/**
 * The state and the changes at every revision of a history.
 *
 * @param states the state before the history, then the state at each revision
 * @param changes the changes that led to the state with the same index
 * @param recovered the unanswered calls that took effect, by the revision they produced
 */
record RevisionTimeline(
        List<ModelState> states,
        List<List<ModelEvent>> changes,
        Map<Long, RecordedCall> recovered) {

    RevisionTimeline {
        states = List.copyOf(states);
        changes = List.copyOf(changes);
        recovered = Map.copyOf(recovered);
    }

    long first() {
        return states.getFirst().revision();
    }

    long last() {
        return states.getLast().revision();
    }

    boolean covers(long revision) {
        return revision >= first() && revision <= last();
    }

    ModelState at(long revision) {
        return states.get((int) (revision - first()));
    }

    List<ModelEvent> changes(long revision) {
        return changes.get((int) (revision - first()));
    }
}
