package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.EtcdModel;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.ModelTransition;
import dev.kaptan.robustness.model.RejectionReason;

/** Checks reads, failed transactions and refusals against the state at the answer's revision. */
final class ResponseChecker {

    private final OperationHistory history;
    private final RevisionTimeline timeline;
    private final LeaseLifetimes leases;
    private final ViolationCollector violations;

    ResponseChecker(OperationHistory history, RevisionTimeline timeline, LeaseLifetimes leases, ViolationCollector violations) {
        this.history = history;
        this.timeline = timeline;
        this.leases = leases;
        this.violations = violations;
    }

    void check() {
        history.calls().forEach(this::check);
    }

    private void check(RecordedCall call) {
        switch (call.outcome()) {
            case CallOutcome.Succeeded(long revision, var answer) -> answered(call, revision, answer);
            case CallOutcome.Rejected(var reason) -> refused(call, reason);
            case CallOutcome.Unknown unknown -> {}
        }
    }

    private void answered(RecordedCall call, long revision, ModelResponse answer) {
        switch (call.request()) {
            case ModelRequest.Get get -> got(call, get, revision, answer);
            case ModelRequest.Put put -> leaseLives(call, put.lease());
            case ModelRequest.Operation operation
                    when !answer.changedKeys() && timeline.covers(revision) ->
                    same(call, EtcdModel.apply(timeline.at(revision), operation), answer);
            case ModelRequest.Operation operation -> {}
            case ModelRequest.LeaseGrant(long id, long ttl) ->
                    expect(call, answer, new ModelResponse.LeaseGranted(id, ttl));
            case ModelRequest.LeaseRevoke(long id) -> leaseLives(call, id);
            case ModelRequest.LeaseKeepAlive(long id) -> keptAlive(call, id, answer);
            case ModelRequest.Compact compact -> {}
        }
    }

    private void got(RecordedCall call, ModelRequest.Get get, long revision, ModelResponse answer) {
        long read = get.revision() == 0 ? revision : get.revision();
        if (read > revision || !timeline.covers(revision)) {
            violations.add(Violation.Kind.WRONG_ANSWER, "%s is of no known revision", call);
        } else if (get.revision() != 0 && read < CompactionBounds.acknowledged(history, call.start())) {
            violations.add(Violation.Kind.WRONG_ANSWER, "%s was compacted before", call);
        } else if (timeline.covers(read)) {
            expect(call, answer, EtcdModel.read(timeline.at(read), get));
        }
    }

    private void keptAlive(RecordedCall call, long lease, ModelResponse answer) {
        if (answer instanceof ModelResponse.LeaseKeptAlive(long ttl) && ttl > 0) {
            leaseLives(call, lease);
        } else if (leases.surelyAlive(lease, call.start(), call.end())) {
            violations.add(Violation.Kind.LEASE, "%s, but the lease must live", call);
        }
    }

    private void leaseLives(RecordedCall call, long lease) {
        var end = leases.revokedBefore(lease, call.start());
        if (end != null) {
            violations.add(Violation.Kind.LEASE, "%s, but %s", call, end);
        }
    }

    private void same(RecordedCall call, ModelTransition expected, ModelResponse actual) {
        if (!(expected instanceof ModelTransition.Applied(var next, var answer, var changes))
                || !changes.isEmpty()
                || !answer.equals(actual)) {
            violations.add(Violation.Kind.WRONG_ANSWER, "%s; expected %s", call, expected);
        }
    }

    private void expect(RecordedCall call, ModelResponse actual, ModelResponse expected) {
        if (!actual.equals(expected)) {
            violations.add(Violation.Kind.WRONG_ANSWER, "%s; expected %s", call, expected);
        }
    }

    private void refused(RecordedCall call, RejectionReason reason) {
        boolean justified =
                switch (reason) {
                    case COMPACTED -> mayBeCompacted(call);
                    case FUTURE_REVISION -> mayBeAhead(call);
                    case LEASE_NOT_FOUND -> mayLackLease(call);
                    case NO_SPACE -> true;
                    case LEASE_EXISTS, DUPLICATE_KEY -> false;
                };
        if (!justified) {
            violations.add(Violation.Kind.WRONG_REFUSAL, "%s", call);
        }
    }

    private boolean mayBeCompacted(RecordedCall call) {
        long floor = CompactionBounds.possible(history, call.end());
        return switch (call.request()) {
            case ModelRequest.Get get -> get.revision() != 0 && get.revision() < floor;
            // Ignores the refused request itself.
            case ModelRequest.Compact(long revision) -> revision <= floor;
            default -> false;
        };
    }

    private boolean mayBeAhead(RecordedCall call) {
        long known = RealTimeOrderChecker.knownBefore(history, call.start());
        return switch (call.request()) {
            case ModelRequest.Get get -> get.serializable() || get.revision() > known;
            case ModelRequest.Compact(long revision) -> revision > known;
            default -> false;
        };
    }

    private boolean mayLackLease(RecordedCall call) {
        return switch (call.request()) {
            case ModelRequest.Put put ->
                    put.lease() != 0 && !leases.surelyAlive(put.lease(), call.start(), call.end());
            case ModelRequest.LeaseRevoke(long id) -> !leases.surelyAlive(id, call.start(), call.end());
            default -> false;
        };
    }
}
