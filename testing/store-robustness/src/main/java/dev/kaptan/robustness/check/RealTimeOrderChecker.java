package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.model.ModelRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks real-time order, as strict serializability requires: a call that began after another ended
 * must be ordered after it. In that order, the write of revision r has position 2r, and a read at r
 * has position 2r + 1.
 */
final class RealTimeOrderChecker {

    private final RevisionTimeline timeline;
    private final ViolationCollector violations;
    private final List<TimedOperation> points = new ArrayList<>();

    RealTimeOrderChecker(
            OperationHistory history, RevisionTimeline timeline, ViolationCollector violations) {
        this.timeline = timeline;
        this.violations = violations;
        points.add(
                new TimedOperation(
                        Long.MIN_VALUE,
                        Long.MIN_VALUE,
                        2 * timeline.first() + 1,
                        "the initial state"));
        history.calls().forEach(this::add);
        timeline.recovered()
                .forEach((revision, call) ->
                        points.add(
                                new TimedOperation(
                                        call.start(), Long.MAX_VALUE, 2 * revision, call)));
        for (var watch : history.watches()) {
            watch.deliveries().forEach(delivery -> add(watch, delivery));
        }
    }

    /** Returns the highest revision observed before {@code time}. */
    static long knownBefore(OperationHistory history, long time) {
        return history.calls().stream()
                .filter(call -> call.end() < time)
                .mapToLong(call ->
                        call.outcome() instanceof CallOutcome.Succeeded(long revision, var response)
                                ? revision
                                : 0)
                .reduce(history.before().revision(), Math::max);
    }

    void check() {
        var byStart = new ArrayList<>(points);
        byStart.sort(Comparator.comparingLong(TimedOperation::start));
        points.sort(Comparator.comparingLong(TimedOperation::end));
        int ended = 0;
        @Nullable TimedOperation furthest = null;
        for (var timedOperation : byStart) {
            while (points.get(ended).end() < timedOperation.start()) {
                var other = points.get(ended++);
                if (furthest == null || other.position() > furthest.position()) {
                    furthest = other;
                }
            }
            if (furthest != null && furthest.position() > timedOperation.position()) {
                violations.add(
                        Violation.Kind.STALE,
                        "%s, after %s",
                        timedOperation.what(),
                        furthest.what());
            }
        }
    }

    private void add(RecordedCall call) {
        if (!(call.outcome() instanceof CallOutcome.Succeeded(long revision, var response))) {
            return;
        }
        switch (call.request()) {
            // Skip keep-alives, which have no place in the revision order. A serializable read may
            // be stale, so ignore its start time.
            case ModelRequest.LeaseKeepAlive keepAlive -> {}
            case ModelRequest.Get get when get.serializable() ->
                    points.add(
                            new TimedOperation(Long.MIN_VALUE, call.end(), 2 * revision + 1, call));
            default ->
                    points.add(
                            new TimedOperation(
                                    call.start(),
                                    call.end(),
                                    response.changedKeys() ? 2 * revision : 2 * revision + 1,
                                    call));
        }
        if (revision > timeline.last()) {
            violations.add(
                    Violation.Kind.STALE, "%s, but the store ended at a lower revision", call);
        }
    }

    private void add(Object watch, WatchDelivery delivery) {
        switch (delivery) {
            case WatchDelivery.Events(long at, var changes) ->
                    changes.forEach(change -> addSeen(watch, delivery, at, change.revision()));
            case WatchDelivery.Progress(long at, long revision) ->
                    addSeen(watch, delivery, at, revision);
            case WatchDelivery.Created created -> {}
            case WatchDelivery.Canceled canceled -> {}
        }
    }

    private void addSeen(Object watch, WatchDelivery delivery, long at, long revision) {
        points.add(
                new TimedOperation(
                        Long.MIN_VALUE, at, 2 * revision + 1, watch + " saw " + delivery));
    }

    /** An operation with its start time, end time and position in the revision order. */
    private record TimedOperation(long start, long end, long position, Object what) {}
}
