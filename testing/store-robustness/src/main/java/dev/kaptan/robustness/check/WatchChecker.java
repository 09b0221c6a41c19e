package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.history.WatchSession;
import dev.kaptan.robustness.model.ModelEvent;

import java.util.ArrayList;
import java.util.List;

/** Checks one watch against the replayed changes. */
final class WatchChecker {

    private final WatchSession watch;
    private final RevisionTimeline timeline;
    private final OperationHistory history;
    private final ViolationCollector violations;

    /** The revision up to which the watch has delivered all events. */
    private long delivered;

    private boolean created;

    WatchChecker(
            WatchSession watch,
            RevisionTimeline timeline,
            OperationHistory history,
            ViolationCollector violations) {
        this.watch = watch;
        this.timeline = timeline;
        this.history = history;
        this.violations = violations;
        this.delivered = watch.start() - 1;
    }

    void check() {
        for (var delivery : watch.deliveries()) {
            switch (delivery) {
                case WatchDelivery.Created(long at, long revision) -> create(revision);
                case WatchDelivery.Events(long at, var changes) -> events(at, changes);
                case WatchDelivery.Progress(long at, long revision) -> progress(revision);
                case WatchDelivery.Canceled(long at, long compacted, var reason) ->
                        canceled(at, compacted);
            }
        }
        reportMissed(Math.min(watch.complete(), timeline.last()), Violation.Kind.WATCH_GAP);
    }

    private void create(long revision) {
        created = true;
        if (watch.start() == 0) {
            delivered = revision;
        }
    }

    private void events(long at, List<ModelEvent> changes) {
        var revision = new ArrayList<ModelEvent>();
        for (var modelEvent : changes) {
            if (!revision.isEmpty() && revision.getFirst().revision() != modelEvent.revision()) {
                revision(at, revision);
                revision.clear();
            }
            revision.add(modelEvent);
        }
        revision(at, revision);
    }

    private void revision(long at, List<ModelEvent> changes) {
        if (changes.isEmpty()) {
            return;
        }
        long revision = changes.getFirst().revision();
        if (!created || revision > timeline.last() || revision <= timeline.first()) {
            violations.add(Violation.Kind.WATCH_EVENT, "%s saw %s", watch, changes);
            return;
        }
        if (revision <= delivered) {
            outOfOrder(revision, changes);
            return;
        }
        reportMissed(revision - 1, Violation.Kind.WATCH_GAP);
        delivered = revision;
        var expected = expectedChanges(revision);
        if (!sameApartFromCompacted(at, changes, expected)) {
            var kind =
                    expected.size() > changes.size() && expected.containsAll(changes)
                            ? Violation.Kind.WATCH_SPLIT
                            : Violation.Kind.WATCH_EVENT;
            violations.add(kind, "%s saw %s; expected %s", watch, changes, expected);
        }
    }

    private void outOfOrder(long revision, List<ModelEvent> changes) {
        violations.add(
                Violation.Kind.WATCH_ORDER,
                "%s saw %s after it had received everything up to revision %d",
                watch,
                changes,
                delivered);
    }

    private void progress(long revision) {
        reportMissed(Math.min(revision, timeline.last()), Violation.Kind.WATCH_BOOKMARK);
    }

    private void canceled(long at, long compacted) {
        if (compacted == 0) {
            return;
        }
        if (compacted <= delivered + 1 || compacted > CompactionBounds.possible(history, at)) {
            violations.add(
                    Violation.Kind.WATCH_CANCEL,
                    "%s was told that %d is compacted after it had received everything up to %d",
                    watch,
                    compacted,
                    delivered);
        }
    }

    /** Reports changes up to {@code upTo} that the watch missed. */
    private void reportMissed(long upTo, Violation.Kind kind) {
        for (long revision = Math.max(delivered, timeline.first()) + 1;
                revision <= upTo;
                revision++) {
            var missing = expectedChanges(revision);
            if (!missing.isEmpty()) {
                violations.add(kind, "%s missed %s", watch, missing);
            }
        }
        delivered = Math.max(delivered, upTo);
    }

    private List<ModelEvent> expectedChanges(long revision) {
        return timeline.changes(revision).stream()
                .filter(watch::matches)
                .map(watch::asDelivered)
                .toList();
    }

    /**
     * Compares event lists, accepting missing previous values at revisions that may be compacted.
     */
    private boolean sameApartFromCompacted(
            long at, List<ModelEvent> actual, List<ModelEvent> expected) {
        if (actual.equals(expected)) {
            return true;
        }
        if (actual.size() != expected.size()) {
            return false;
        }
        long floor = CompactionBounds.possible(history, at);
        for (int i = 0; i < actual.size(); i++) {
            var modelEvent = actual.get(i);
            boolean forgotten = modelEvent.previous() == null && modelEvent.revision() <= floor;
            var best = forgotten ? expected.get(i).withoutPrevious() : expected.get(i);
            if (!modelEvent.equals(best)) {
                return false;
            }
        }
        return true;
    }
}
