package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.EtcdModel;
import dev.kaptan.robustness.model.ModelEvent;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelState;
import dev.kaptan.robustness.model.ModelTransition;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies the recorded writes to the etcd model in revision order, and compares the model's
 * responses with the recorded ones.
 */
final class HistoryReplayer {

    private final OperationHistory history;
    private final LeaseLifetimes leases;
    private final ViolationCollector violations;
    private final ObservedRevisions observedRevisions;
    private final UnacknowledgedCallMatcher matcher;
    private final Map<Long, RecordedCall> writers = new HashMap<>();
    private final Map<Long, List<RecordedCall>> revokes = new HashMap<>();
    private final List<ModelState> states = new ArrayList<>();
    private final List<List<ModelEvent>> changes = new ArrayList<>();

    HistoryReplayer(
            OperationHistory history, LeaseLifetimes leases, ViolationCollector violations) {
        this.history = history;
        this.leases = leases;
        this.violations = violations;
        this.observedRevisions = new ObservedRevisions(history);
        this.matcher = new UnacknowledgedCallMatcher(history, leases, observedRevisions);
    }

    RevisionTimeline run() {
        history.calls().forEach(this::index);
        states.add(history.before().withLeases(leases.granted()));
        changes.add(List.of());
        for (long revision = history.before().revision() + 1;
                revision <= history.lastRevision();
                revision++) {
            replay(revision, states.getLast());
        }
        return new RevisionTimeline(states, changes, matcher.match(violations));
    }

    private void index(RecordedCall call) {
        if (!(call.outcome() instanceof CallOutcome.Succeeded(long revision, var response))) {
            return;
        }
        if (call.request() instanceof ModelRequest.LeaseRevoke) {
            revokes.computeIfAbsent(revision, each -> new ArrayList<>()).add(call);
        } else if (response.changedKeys()) {
            var other = writers.putIfAbsent(revision, call);
            if (other != null) {
                violations.add(Violation.Kind.TWO_WRITERS, "%s and %s", other, call);
            }
        }
    }

    private void replay(long revision, ModelState before) {
        var writer = writers.get(revision);
        if (writer == null) {
            writer = findRevocation(revision, before);
        }
        var seen = observedRevisions.changes(revision);
        if (writer != null && applyCall(writer, before)) {
            return;
        }
        if (seen == null) {
            if (writer == null) {
                violations.add(
                        Violation.Kind.MISSING_REVISION,
                        "no call or event produced revision %d",
                        revision);
            }
            append(skip(before), List.of());
            return;
        }
        var ended = writer == null ? matcher.explain(revision, before, seen) : null;
        var left = ended == null ? before : withoutLease(before, ended);
        append(left.after(seen), restorePrevious(before, seen));
    }

    /**
     * Returns the lease revocation that produced the revision, or null. A revoke response does not
     * list the deleted keys, so they are derived from the preceding state.
     */
    private @Nullable RecordedCall findRevocation(long revision, ModelState before) {
        for (var call : revokes.getOrDefault(revision, List.of())) {
            var seen = observedRevisions.changes(revision);
            if (call.request() instanceof ModelRequest.LeaseRevoke(long lease)) {
                var removal = EtcdModel.leaseDeletions(before, lease);
                boolean fits =
                        seen == null || seen.equals(ObservedRevisions.withoutPrevious(removal));
                if (!removal.isEmpty() && fits) {
                    return call;
                }
            }
        }
        return null;
    }

    private boolean applyCall(RecordedCall call, ModelState before) {
        var expected = EtcdModel.apply(before, call.request());
        if (!(expected instanceof ModelTransition.Applied(var next, var response, var created))
                || created.isEmpty()) {
            violations.add(
                    Violation.Kind.WRONG_RESPONSE,
                    "%s; given the preceding state, expected %s",
                    call,
                    expected);
            return false;
        }
        if (call.outcome() instanceof CallOutcome.Succeeded(long revision, var actual)
                && !actual.equals(response)) {
            violations.add(Violation.Kind.WRONG_RESPONSE, "%s; expected %s", call, response);
        }
        append(next, created);
        return true;
    }

    private void append(ModelState state, List<ModelEvent> created) {
        states.add(state);
        changes.add(created);
    }

    private static ModelState skip(ModelState state) {
        return new ModelState(
                state.revision() + 1, state.compacted(), state.items(), state.leases());
    }

    private static ModelState withoutLease(ModelState state, long lease) {
        var left = new TreeMap<>(state.leases());
        left.remove(lease);
        return state.withLeases(left);
    }

    private static List<ModelEvent> restorePrevious(ModelState before, List<ModelEvent> seen) {
        return seen.stream().map(modelEvent -> withPrevious(modelEvent, before)).toList();
    }

    private static ModelEvent withPrevious(ModelEvent modelEvent, ModelState before) {
        var previous = before.items().get(modelEvent.key());
        return switch (modelEvent) {
            case ModelEvent.Written(var item, var none) -> new ModelEvent.Written(item, previous);
            case ModelEvent.Removed(var key, long revision, var none) ->
                    new ModelEvent.Removed(key, revision, previous);
        };
    }
}
