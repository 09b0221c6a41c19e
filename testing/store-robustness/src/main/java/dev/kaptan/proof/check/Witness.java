package dev.kaptan.proof.check;

import dev.kaptan.proof.history.Call;
import dev.kaptan.proof.history.Delivery;
import dev.kaptan.proof.history.History;
import dev.kaptan.proof.history.Outcome;
import dev.kaptan.proof.history.WatchSession;
import dev.kaptan.proof.model.Change;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Merges the events of watches that cover all keys, and when each revision was first seen. */
final class Witness {

    private final Map<Long, List<Change>> changes = new HashMap<>();
    private final TreeMap<Long, Long> firstSeen = new TreeMap<>();

    Witness(History history) {
        history.watches().forEach(this::listen);
        history.calls().forEach(this::listen);
        spread();
    }

    /**
     * The changes of a revision without previous values, which may be compacted; null if no watch
     * saw it.
     */
    @Nullable List<Change> changes(long revision) {
        return changes.get(revision);
    }

    /** The earliest time at which this or a later revision was observed. */
    long seenBy(long revision) {
        var seen = firstSeen.ceilingEntry(revision);
        return seen == null ? Long.MAX_VALUE : seen.getValue();
    }

    static List<Change> withoutPrevious(List<Change> changes) {
        return changes.stream().map(Change::withoutPrevious).toList();
    }

    private void listen(WatchSession watch) {
        for (var delivery : watch.deliveries()) {
            if (delivery instanceof Delivery.Events(long at, var events)) {
                events.forEach(event -> firstSeen.merge(event.revision(), at, Math::min));
                if (watch.seesAll()) {
                    remember(events);
                }
            }
        }
    }

    private void listen(Call call) {
        if (call.outcome() instanceof Outcome.Answered(long revision, var answer)) {
            firstSeen.merge(revision, call.end(), Math::min);
        }
    }

    /** Observing a revision implies that all earlier ones exist. */
    private void spread() {
        long earliest = Long.MAX_VALUE;
        for (var seen : firstSeen.descendingMap().entrySet()) {
            earliest = Math.min(earliest, seen.getValue());
            seen.setValue(earliest);
        }
    }

    /** If watches disagree, the longer list counts; the shorter one is reported as partial. */
    private void remember(List<Change> events) {
        var byRevision =
                events.stream()
                        .map(Change::withoutPrevious)
                        .collect(
                                Collectors.groupingBy(
                                        Change::revision, Collectors.toCollection(ArrayList::new)));
        byRevision.forEach((revision, seen) ->
                changes.merge(
                        revision, seen, (old, other) -> other.size() > old.size() ? other : old));
    }
}
