package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.EtcdModel;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.ModelTransition;
import dev.kaptan.robustness.model.StoreErrorCode;

/**
 * Checks reads, failed transactions and rejections against the state at the response's revision.
 */
final class ResponseChecker {

    private final OperationHistory history;
    private final RevisionTimeline timeline;
    private final LeaseLifetimes leases;
    private final ViolationCollector violations;

    ResponseChecker(
            OperationHistory history,
            RevisionTimeline timeline,
            LeaseLifetimes leases,
            ViolationCollector violations) {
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
            case CallOutcome.Succeeded(long revision, var modelResponse) ->
                    checkResponse(call, revision, modelResponse);
            case CallOutcome.Rejected(var reason) -> checkRejection(call, reason);
            case CallOutcome.Unknown unknown -> {}
        }
    }

    private void checkResponse(RecordedCall call, long revision, ModelResponse modelResponse) {
        switch (call.request()) {
            case ModelRequest.Get get -> checkGet(call, get, revision, modelResponse);
            case ModelRequest.Put put -> checkLeaseNotRevoked(call, put.lease());
            case ModelRequest.Operation operation
                    when !modelResponse.changedKeys() && timeline.covers(revision) ->
                    checkMatchesModel(
                            call, EtcdModel.apply(timeline.at(revision), operation), modelResponse);
            case ModelRequest.Operation operation -> {}
            case ModelRequest.LeaseGrant(long id, long ttl) ->
                    expect(call, modelResponse, new ModelResponse.LeaseGranted(id, ttl));
            case ModelRequest.LeaseRevoke(long id) -> checkLeaseNotRevoked(call, id);
            case ModelRequest.LeaseKeepAlive(long id) -> checkKeepAlive(call, id, modelResponse);
            case ModelRequest.Compact compact -> {}
        }
    }

    private void checkGet(
            RecordedCall call, ModelRequest.Get get, long revision, ModelResponse modelResponse) {
        long read = get.revision() == 0 ? revision : get.revision();
        if (read > revision || !timeline.covers(revision)) {
            violations.add(Violation.Kind.WRONG_RESPONSE, "%s refers to an unknown revision", call);
        } else if (get.revision() != 0
                && read < CompactionBounds.acknowledged(history, call.start())) {
            violations.add(
                    Violation.Kind.WRONG_RESPONSE,
                    "%s reads a revision that was already compacted",
                    call);
        } else if (timeline.covers(read)) {
            expect(call, modelResponse, EtcdModel.read(timeline.at(read), get));
        }
    }

    private void checkKeepAlive(RecordedCall call, long lease, ModelResponse modelResponse) {
        if (modelResponse instanceof ModelResponse.LeaseKeptAlive(long ttl) && ttl > 0) {
            checkLeaseNotRevoked(call, lease);
        } else if (leases.isCertainlyAlive(lease, call.start(), call.end())) {
            violations.add(Violation.Kind.LEASE, "%s, but the lease must be alive", call);
        }
    }

    private void checkLeaseNotRevoked(RecordedCall call, long lease) {
        var end = leases.revokedBefore(lease, call.start());
        if (end != null) {
            violations.add(Violation.Kind.LEASE, "%s, but %s", call, end);
        }
    }

    private void checkMatchesModel(
            RecordedCall call, ModelTransition expected, ModelResponse actual) {
        if (!(expected instanceof ModelTransition.Applied(var next, var modelResponse, var changes))
                || !changes.isEmpty()
                || !modelResponse.equals(actual)) {
            violations.add(Violation.Kind.WRONG_RESPONSE, "%s; expected %s", call, expected);
        }
    }

    private void expect(RecordedCall call, ModelResponse actual, ModelResponse expected) {
        if (!actual.equals(expected)) {
            violations.add(Violation.Kind.WRONG_RESPONSE, "%s; expected %s", call, expected);
        }
    }

    private void checkRejection(RecordedCall call, StoreErrorCode reason) {
        boolean justified =
                switch (reason) {
                    case COMPACTED -> mayBeCompacted(call);
                    case FUTURE_REVISION -> mayBeFutureRevision(call);
                    case LEASE_NOT_FOUND -> mayLackLease(call);
                    case NO_SPACE -> true;
                    case LEASE_EXISTS, DUPLICATE_KEY -> false;
                };
        if (!justified) {
            violations.add(Violation.Kind.WRONG_REJECTION, "%s", call);
        }
    }

    private boolean mayBeCompacted(RecordedCall call) {
        long floor = CompactionBounds.possible(history, call.end());
        return switch (call.request()) {
            case ModelRequest.Get get -> get.revision() != 0 && get.revision() < floor;
            // Unlike a read, a compaction also fails at exactly the compacted revision.
            case ModelRequest.Compact(long revision) -> revision <= floor;
            default -> false;
        };
    }

    private boolean mayBeFutureRevision(RecordedCall call) {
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
                    put.lease() != 0
                            && !leases.isCertainlyAlive(put.lease(), call.start(), call.end());
            case ModelRequest.LeaseRevoke(long id) ->
                    !leases.isCertainlyAlive(id, call.start(), call.end());
            default -> false;
        };
    }
}
