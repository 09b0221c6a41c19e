package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.history.WatchSession;
import dev.kaptan.robustness.model.ModelEvent;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Merges the events of watches that cover all keys, and records when each revision was first
 * observed.
 */
final class ObservedRevisions {

    private final Map<Long, List<ModelEvent>> changes = new HashMap<>();
    private final TreeMap<Long, Long> firstSeen = new TreeMap<>();

    ObservedRevisions(OperationHistory history) {
        history.watches().forEach(this::observe);
        history.calls().forEach(this::observe);
        propagateFirstSeen();
    }

    /**
     * Returns a revision's changes, or null if no watch saw it. Previous values are omitted,
     * because compaction may have removed them.
     */
    @Nullable List<ModelEvent> changes(long revision) {
        return changes.get(revision);
    }

    /** Returns the earliest time at which this or a later revision was observed. */
    long seenBy(long revision) {
        var seen = firstSeen.ceilingEntry(revision);
        return seen == null ? Long.MAX_VALUE : seen.getValue();
    }

    static List<ModelEvent> withoutPrevious(List<ModelEvent> changes) {
        return changes.stream().map(ModelEvent::withoutPrevious).toList();
    }

    private void observe(WatchSession watch) {
        for (var delivery : watch.deliveries()) {
            if (delivery instanceof WatchDelivery.Events(long at, var events)) {
                events.forEach(event -> firstSeen.merge(event.revision(), at, Math::min));
                if (watch.coversAllKeys()) {
                    mergeEvents(events);
                }
            }
        }
    }

    private void observe(RecordedCall call) {
        if (call.outcome() instanceof CallOutcome.Succeeded(long revision, var response)) {
            firstSeen.merge(revision, call.end(), Math::min);
        }
    }

    /** Sets each revision's first-seen time to the earliest of its own and all later revisions'. */
    private void propagateFirstSeen() {
        long earliest = Long.MAX_VALUE;
        for (var seen : firstSeen.descendingMap().entrySet()) {
            earliest = Math.min(earliest, seen.getValue());
            seen.setValue(earliest);
        }
    }

    /** Adds a watch's events by revision. If two watches disagree, keeps the longer list. */
    private void mergeEvents(List<ModelEvent> events) {
        var byRevision =
                events.stream()
                        .map(ModelEvent::withoutPrevious)
                        .collect(
                                Collectors.groupingBy(
                                        ModelEvent::revision,
                                        Collectors.toCollection(ArrayList::new)));
        byRevision.forEach((revision, seen) ->
                changes.merge(
                        revision, seen, (old, other) -> other.size() > old.size() ? other : old));
    }
}
