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
 * Explains each revision that no acknowledged write produced, either by a call that got no response
 * or by a lease expiry. Puts are identified by their unique values. Identical deletions are matched
 * so that each call is used at most once.
 */
final class UnacknowledgedCallMatcher {

    private final LeaseLifetimes leases;
    private final ObservedRevisions observedRevisions;
    private final Map<String, List<RecordedCall>> byValue = new HashMap<>();
    private final List<RecordedCall> removals = new ArrayList<>();

    private final Map<Long, UnmatchedRevision> unmatched = new TreeMap<>();

    UnacknowledgedCallMatcher(
            OperationHistory history, LeaseLifetimes leases, ObservedRevisions observedRevisions) {
        this.leases = leases;
        this.observedRevisions = observedRevisions;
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
            // Any transaction qualifies, because it may take a branch that only deletes.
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
     * Records the unacknowledged calls that may have produced a revision.
     *
     * @return the lease if only its expiry explains the revision, otherwise null
     */
    @Nullable Long explain(long revision, ModelState before, List<ModelEvent> changes) {
        var calls =
                candidates(changes).stream()
                        .filter(call -> call.start() <= observedRevisions.seenBy(revision))
                        .filter(call -> produces(call, before, changes))
                        .toList();
        var ended = expiredLease(before, changes);
        if (ended != null && leases.mayHaveExpired(ended, observedRevisions.seenBy(revision))) {
            return calls.isEmpty() ? ended : null;
        }
        unmatched.put(revision, new UnmatchedRevision(revision, changes, calls));
        return null;
    }

    /** Returns the lease whose expiry would cause exactly these changes, or null. */
    private static @Nullable Long expiredLease(ModelState before, List<ModelEvent> changes) {
        var first = before.items().get(changes.getFirst().key());
        if (first == null || first.lease() == 0) {
            return null;
        }
        var removal =
                ObservedRevisions.withoutPrevious(EtcdModel.leaseDeletions(before, first.lease()));
        return removal.equals(changes) ? first.lease() : null;
    }

    /**
     * Assigns a distinct call to each unmatched revision, if possible (Kuhn's bipartite matching).
     */
    Map<Long, RecordedCall> match(ViolationCollector violations) {
        var assigned = new HashMap<RecordedCall, UnmatchedRevision>();
        for (var each : unmatched.values()) {
            if (!tryAssign(each, assigned, new HashSet<>())) {
                violations.add(
                        Violation.Kind.UNEXPLAINED_REVISION,
                        "no call explains revision %d: %s",
                        each.revision(),
                        each.changes());
            }
        }
        var calls = new HashMap<Long, RecordedCall>();
        assigned.forEach((call, each) -> calls.put(each.revision(), call));
        return calls;
    }

    private static boolean tryAssign(
            UnmatchedRevision revision,
            Map<RecordedCall, UnmatchedRevision> assigned,
            Set<RecordedCall> tried) {
        for (var call : revision.candidates()) {
            if (tried.add(call)) {
                var other = assigned.get(call);
                if (other == null || tryAssign(other, assigned, tried)) {
                    assigned.put(call, revision);
                    return true;
                }
            }
        }
        return false;
    }

    private List<RecordedCall> candidates(List<ModelEvent> changes) {
        for (var modelEvent : changes) {
            if (modelEvent instanceof ModelEvent.Written(var item, var previous)) {
                return byValue.getOrDefault(item.value(), List.of());
            }
        }
        return removals;
    }

    private static boolean produces(
            RecordedCall call, ModelState before, List<ModelEvent> changes) {
        return EtcdModel.apply(before, call.request())
                        instanceof ModelTransition.Applied(var next, var response, var assigned)
                && ObservedRevisions.withoutPrevious(assigned).equals(changes);
    }

    /** A revision that only an unanswered call can explain, with the calls that could. */
    private record UnmatchedRevision(
            long revision, List<ModelEvent> changes, List<RecordedCall> candidates) {}
}
