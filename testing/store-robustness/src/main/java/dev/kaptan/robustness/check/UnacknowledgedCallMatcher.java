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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Assigns each revision without an acknowledged writer to a call without an answer. Unique values
 * identify puts. Equal deletions are matched so that each call is used at most once. An expired
 * lease may explain a revision, too.
 */
final class UnacknowledgedCallMatcher {

    private final LeaseLifetimes leases;
    private final ObservedRevisions witness;
    private final Map<String, List<RecordedCall>> byValue = new HashMap<>();
    private final List<RecordedCall> removals = new ArrayList<>();

    private final Map<Long, UnmatchedRevision> open = new TreeMap<>();

    UnacknowledgedCallMatcher(OperationHistory history, LeaseLifetimes leases, ObservedRevisions witness) {
        this.leases = leases;
        this.witness = witness;
        Stream.concat(history.pending().stream(), history.calls().stream())
                .filter(call -> call.outcome() instanceof CallOutcome.Unknown)
                .forEach(this::index);
    }

    private void index(RecordedCall call) {
        var values = new ArrayList<String>();
        collectValues(call.request(), values);
        values.forEach(
                value -> byValue.computeIfAbsent(value, each -> new ArrayList<>()).add(call));
        if (mayOnlyRemove(call.request())) {
            removals.add(call);
        }
    }

    private static boolean mayOnlyRemove(ModelRequest request) {
        return switch (request) {
            // A transaction with puts may take a branch that only deletes.
            case ModelRequest.Txn txn -> true;
            case ModelRequest.Delete delete -> true;
            case ModelRequest.LeaseRevoke revoke -> true;
            case ModelRequest.Put put -> false;
            case ModelRequest.Get get -> false;
            case ModelRequest.LeaseGrant grant -> false;
            case ModelRequest.LeaseKeepAlive keepAlive -> false;
            case ModelRequest.Compact compact -> false;
        };
    }

    private static void collectValues(ModelRequest request, List<String> values) {
        switch (request) {
            case ModelRequest.Put put -> values.add(put.value());
            case ModelRequest.Txn(var compare, var success, var failure) -> {
                success.forEach(each -> collectValues(each, values));
                failure.forEach(each -> collectValues(each, values));
            }
            default -> {}
        }
    }

    /**
     * Registers the changes of an unexplained revision.
     *
     * @return the expired lease, if nothing else explains them
     */
    @Nullable Long explain(long revision, ModelState before, List<ModelEvent> changes) {
        var calls =
                candidates(changes).stream()
                        .filter(call -> call.start() <= witness.seenBy(revision))
                        .filter(call -> makes(call, before, changes))
                        .toList();
        var ended = endedLease(before, changes);
        if (ended != null && leases.mayHaveExpired(ended, witness.seenBy(revision))) {
            return calls.isEmpty() ? ended : null;
        }
        open.put(revision, new UnmatchedRevision(revision, changes, calls));
        return null;
    }

    /** The lease whose keys are exactly the deleted ones, if any. */
    private static @Nullable Long endedLease(ModelState before, List<ModelEvent> changes) {
        var first = before.items().get(changes.getFirst().key());
        if (first == null || first.lease() == 0) {
            return null;
        }
        var removal = ObservedRevisions.withoutPrevious(EtcdModel.removal(before, first.lease()));
        return removal.equals(changes) ? first.lease() : null;
    }

    /** Assigns a separate call to each open revision, if possible (Kuhn's algorithm). */
    Map<Long, RecordedCall> match(ViolationCollector violations) {
        var made = new HashMap<RecordedCall, UnmatchedRevision>();
        for (var each : open.values()) {
            if (!place(each, made, new HashSet<>())) {
                violations.add(
                        Violation.Kind.UNEXPLAINED_REVISION,
                        "no call explains revision %d: %s",
                        each.revision(),
                        each.changes());
            }
        }
        var calls = new HashMap<Long, RecordedCall>();
        made.forEach((call, each) -> calls.put(each.revision(), call));
        return calls;
    }

    private static boolean place(UnmatchedRevision revision, Map<RecordedCall, UnmatchedRevision> made, Set<RecordedCall> tried) {
        for (var call : revision.candidates()) {
            if (tried.add(call)) {
                var other = made.get(call);
                if (other == null || place(other, made, tried)) {
                    made.put(call, revision);
                    return true;
                }
            }
        }
        return false;
    }

    private List<RecordedCall> candidates(List<ModelEvent> changes) {
        for (var change : changes) {
            if (change instanceof ModelEvent.Written(var item, var previous)) {
                return byValue.getOrDefault(item.value(), List.of());
            }
        }
        return removals;
    }

    private static boolean makes(RecordedCall call, ModelState before, List<ModelEvent> changes) {
        return EtcdModel.apply(before, call.request())
                        instanceof ModelTransition.Applied(var next, var answer, var made)
                && ObservedRevisions.withoutPrevious(made).equals(changes);
    }

    /** A revision that must come from a call without an answer. */
    private record UnmatchedRevision(long revision, List<ModelEvent> changes, List<RecordedCall> candidates) {}
}
