package dev.kaptan.robustness.check;

import dev.kaptan.robustness.check.Violation.Kind;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.history.WatchSession;
import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelEvent;
import dev.kaptan.robustness.model.ModelKeyValue;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.robustness.model.ModelState;
import dev.kaptan.robustness.model.RejectionReason;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The checker passes what the model gave, and finds each way in which a store can go wrong. */
class HistoryCheckerTest {

    private static final int SEEDS = 200;
    private static final int LENGTH = 150;

    @Test
    void whatTheModelGaveIsClean() {
        int recovered = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var verdict = HistoryChecker.check(new SimulatedHistory(seed, LENGTH).history());
            assertThat(verdict.violations()).as("seed " + seed).isEmpty();
            recovered += verdict.recovered();
        }
        assertThat(recovered).as("lost answers that were found again").isGreaterThan(SEEDS);
    }

    @Test
    void anAcknowledgedWriteThatIsNotThereIsFound() {
        changingCalls(
                Kind.WRONG_ANSWER,
                call -> call.request() instanceof ModelRequest.Put,
                call -> answered(call, revision(call), new ModelResponse.Deleted(1, List.of())));
        // What the next call of the key saw does not have it.
        everywhere(
                Kind.UNEXPLAINED_REVISION,
                history -> without(history, call -> call.request() instanceof ModelRequest.Put));
    }

    @Test
    void aWriteOverThatOfAnotherIsFound() {
        var put = new ModelRequest.Put("k", "v1", 0, false);
        var other = new ModelRequest.Put("k", "v2", 0, false);
        assertKinds(
                history(3, List.of(call(put, 1, 2, 2), call(other, 3, 4, 2)), List.of()),
                Kind.TWO_WRITERS,
                Kind.MISSING_REVISION);
    }

    @Test
    void anAcknowledgedWriteOfARevisionThatTheStoreLostIsFound() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 2, 2);
        assertKinds(history(1, List.of(put), List.of()), Kind.STALE);
    }

    @Test
    void aWriteThatHappenedTwiceIsFound() {
        var lost = new ModelRequest.Put("k", "v1", 0, false);
        var first = new ModelKeyValue("k", "v1", 2, 2, 1, 0);
        var second = new ModelKeyValue("k", "v1", 2, 3, 2, 0);
        var watch =
                watch(
                        new WatchDelivery.Created(0, 1),
                        events(9, new ModelEvent.Written(first, null)),
                        events(10, new ModelEvent.Written(second, first)));
        var call = new RecordedCall("c", "m", lost, 1, 2, new CallOutcome.Unknown("timeout"));
        assertKinds(history(3, List.of(call), List.of(watch)), Kind.UNEXPLAINED_REVISION);
    }

    @Test
    void findsARevisionWithoutAWrite() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 2, 3);
        assertKinds(history(3, List.of(put), List.of()), Kind.MISSING_REVISION);
    }

    @Test
    void aStaleReadIsFound() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 2, 2);
        var nothing = new ModelResponse.Range(List.of(), 0, false);
        var read = ModelRequest.Get.newest(KeySpan.one("k"));
        var stale = new RecordedCall("c", "m", read, 3, 4, new CallOutcome.Succeeded(1, nothing));
        assertKinds(history(2, List.of(put, stale), List.of()), Kind.STALE);

        var overlapping = new RecordedCall("c", "m", read, 1, 4, new CallOutcome.Succeeded(1, nothing));
        assertKinds(history(2, List.of(put, overlapping), List.of()));

        var serializable = ModelRequest.Get.serializable(KeySpan.one("k"));
        var behind = new RecordedCall("c", "m", serializable, 3, 4, new CallOutcome.Succeeded(1, nothing));
        assertKinds(history(2, List.of(put, behind), List.of()));
    }

    @Test
    void aReadOfSomethingElseIsFound() {
        changingCalls(
                Kind.WRONG_ANSWER,
                call -> call.request() instanceof ModelRequest.Get,
                call -> answered(call, revision(call), new ModelResponse.Range(List.of(), 99, false)));
    }

    @Test
    void aWatchThatShowsLessThanAReadBeforeIsNoViolationButOneThatShowsMoreMakesReadsStale() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 20, 2);
        var watch =
                watch(
                        new WatchDelivery.Created(0, 1),
                        events(5, new ModelEvent.Written(new ModelKeyValue("k", "v1", 2, 2, 1, 0), null)));
        var nothing = new ModelResponse.Range(List.of(), 0, false);
        var read = ModelRequest.Get.newest(KeySpan.one("k"));
        var after = new RecordedCall("c", "m", read, 6, 7, new CallOutcome.Succeeded(1, nothing));
        assertKinds(history(2, List.of(put, after), List.of(watch)), Kind.STALE);
        var before = new RecordedCall("c", "m", read, 3, 4, new CallOutcome.Succeeded(1, nothing));
        assertKinds(history(2, List.of(put, before), List.of(watch)));
    }

    @Test
    void aMissedEventIsFound() {
        changingEvents(Kind.WATCH_GAP, events -> new ArrayList<>());
    }

    @Test
    void anEventThatComesTwiceIsFound() {
        changingDeliveries(Kind.WATCH_ORDER, delivery -> List.of(delivery, delivery));
    }

    @Test
    void aRevisionInTwoMessagesIsFound() {
        changingDeliveries(
                Kind.WATCH_SPLIT,
                delivery ->
                        delivery instanceof WatchDelivery.Events(long at, var changes)
                                        && changes.size() > 1
                                        && changes.getFirst().revision()
                                                == changes.getLast().revision()
                                ? List.of(
                                        new WatchDelivery.Events(at, changes.subList(0, 1)),
                                        new WatchDelivery.Events(at, changes.subList(1, changes.size())))
                                : List.of(delivery));
    }

    @Test
    void eventsInAnotherOrderAreFound() {
        changingEvents(
                Kind.WATCH_ORDER,
                events ->
                        events.getFirst().revision() == events.getLast().revision()
                                ? events
                                : events.reversed());
    }

    @Test
    void anEventWithAnotherValueIsFound() {
        changingEvents(
                Kind.WATCH_EVENT,
                events ->
                        events.stream()
                                .<ModelEvent>map(change ->
                                        change instanceof ModelEvent.Removed ? change : forged(change))
                                .toList());
    }

    @Test
    void aBookmarkBeforeAnEventIsFound() {
        changingDeliveries(
                Kind.WATCH_BOOKMARK,
                delivery ->
                        delivery instanceof WatchDelivery.Events(long at, var changes)
                                ? List.of(
                                        new WatchDelivery.Progress(at, changes.getLast().revision()),
                                        delivery)
                                : List.of(delivery));
    }

    @Test
    void aLeaseThatEndsEarlyIsFound() {
        long second = 1_000_000_000L;
        var grant = call(new ModelRequest.LeaseGrant(7, 5), 0, 1, 1);
        var put = call(new ModelRequest.Put("k", "v", 7, false), 2, 3, 2);
        var item = new ModelKeyValue("k", "v", 2, 2, 1, 7);
        var written = events(4, new ModelEvent.Written(item, null));
        var early = events(4 * second, new ModelEvent.Removed("k", 3, item));
        var late = events(6 * second, new ModelEvent.Removed("k", 3, item));
        var created = new WatchDelivery.Created(0, 1);
        assertKinds(
                history(3, List.of(grant, put), List.of(watch(created, written, early))),
                Kind.UNEXPLAINED_REVISION);
        assertKinds(history(3, List.of(grant, put), List.of(watch(created, written, late))));
    }

    @Test
    void aLeaseThatIsUsedAfterItsEndIsFound() {
        var grant = call(new ModelRequest.LeaseGrant(7, 5), 0, 1, 1);
        var revoke = call(new ModelRequest.LeaseRevoke(7), 2, 3, 1);
        var put = call(new ModelRequest.Put("k", "v", 7, false), 4, 5, 2);
        assertKinds(history(2, List.of(grant, revoke, put), List.of()), Kind.LEASE);
    }

    @Test
    void aLeaseThatWasKeptAliveAndIsGoneIsFound() {
        long second = 1_000_000_000L;
        var grant = call(new ModelRequest.LeaseGrant(7, 5), 0, 1, 1);
        var renewal =
                new RecordedCall(
                        "c",
                        "m",
                        new ModelRequest.LeaseKeepAlive(7),
                        5 * second,
                        5 * second + 1,
                        new CallOutcome.Succeeded(1, new ModelResponse.LeaseKeptAlive(5)));
        var put = new ModelRequest.Put("k", "v", 7, false);
        var gone = new CallOutcome.Rejected(RejectionReason.LEASE_NOT_FOUND);
        var early = new RecordedCall("c", "m", put, 7 * second, 8 * second, gone);
        assertKinds(history(1, List.of(grant, renewal, early), List.of()), Kind.WRONG_REFUSAL);
        var late = new RecordedCall("c", "m", put, 10 * second, 11 * second, gone);
        assertKinds(history(1, List.of(grant, renewal, late), List.of()));

        var dead = new CallOutcome.Succeeded(1, new ModelResponse.LeaseKeptAlive(0));
        var denied =
                new RecordedCall("c", "m", new ModelRequest.LeaseKeepAlive(7), 7 * second, 8 * second, dead);
        assertKinds(history(1, List.of(grant, renewal, denied), List.of()), Kind.LEASE);
    }

    @Test
    void aWatchThatIsEndedAsCompactedWithoutNeedIsFound() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 2, 2);
        var over = call(new ModelRequest.Put("k", "v2", 0, false), 3, 4, 3);
        var compact = new ModelRequest.Compact(3);
        var done = new CallOutcome.Succeeded(3, new ModelResponse.Compacted());
        var compaction = new RecordedCall("c", "m", compact, 5, 6, done);
        var created = new WatchDelivery.Created(0, 1);
        var ended = watch(created, new WatchDelivery.Canceled(9, 3, ""));
        assertKinds(history(3, List.of(put, over, compaction), List.of(ended)));
        assertKinds(history(3, List.of(put, over), List.of(ended)), Kind.WATCH_CANCEL);
        var tooSoon = watch(created, new WatchDelivery.Canceled(4, 3, ""));
        assertKinds(
                history(3, List.of(put, over, compaction), List.of(tooSoon)), Kind.WATCH_CANCEL);
    }

    @Test
    void anEventThatTheWatchLeavesOutIsFound() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 2, 2);
        var written = new ModelEvent.Written(new ModelKeyValue("k", "v1", 2, 2, 1, 0), null);
        for (var watch :
                List.of(
                        watch(KeySpan.ALL, WatchSession.EventFilter.NO_PUT, written),
                        watch(KeySpan.one("other"), WatchSession.EventFilter.NONE, written))) {
            assertKinds(history(2, List.of(put), List.of(watch)), Kind.WATCH_EVENT);
        }
    }

    @Test
    void anEventThatTellsOfAnotherPastIsFound() {
        var put = call(new ModelRequest.Put("k", "v1", 0, false), 1, 2, 2);
        var invented = new ModelKeyValue("k", "v0", 1, 1, 1, 0);
        var written = new ModelEvent.Written(new ModelKeyValue("k", "v1", 2, 2, 1, 0), invented);
        assertKinds(
                history(
                        2,
                        List.of(put),
                        List.of(watch(KeySpan.ALL, WatchSession.EventFilter.NONE, written))),
                Kind.WATCH_EVENT);
    }

    @Test
    void aRefusalWithoutReasonIsFound() {
        var get = ModelRequest.Get.at(KeySpan.ALL, 1);
        var refused = new RecordedCall("c", "m", get, 1, 2, new CallOutcome.Rejected(RejectionReason.COMPACTED));
        assertKinds(history(1, List.of(refused), List.of()), Kind.WRONG_REFUSAL);
    }

    /** Each history in which the calls that fit are changed, one at a time for the first few. */
    private static void changingCalls(
            Kind kind, Predicate<RecordedCall> which, UnaryOperator<RecordedCall> change) {
        everywhere(
                kind,
                history -> {
                    var calls = new ArrayList<>(history.calls());
                    for (int i = 0; i < calls.size(); i++) {
                        var call = calls.get(i);
                        if (which.test(call) && call.outcome() instanceof CallOutcome.Succeeded) {
                            calls.set(i, change.apply(call));
                            break;
                        }
                    }
                    return copy(history, calls, history.watches());
                });
    }

    private static OperationHistory without(OperationHistory history, Predicate<RecordedCall> which) {
        var calls = new ArrayList<>(history.calls());
        for (int i = 0; i < calls.size(); i++) {
            if (which.test(calls.get(i)) && calls.get(i).outcome() instanceof CallOutcome.Succeeded) {
                calls.remove(i);
                break;
            }
        }
        return copy(history, calls, history.watches());
    }

    private static void changingEvents(Kind kind, Function<List<ModelEvent>, List<ModelEvent>> change) {
        changingDeliveries(
                kind,
                delivery ->
                        delivery instanceof WatchDelivery.Events(long at, var changes)
                                ? List.of(new WatchDelivery.Events(at, change.apply(changes)))
                                : List.of(delivery));
    }

    /**
     * Changes the first message for which that makes a difference, in a watch that is no witness.
     */
    private static void changingDeliveries(Kind kind, Function<WatchDelivery, List<WatchDelivery>> change) {
        everywhere(
                kind,
                history -> {
                    var watches = new ArrayList<>(history.watches());
                    var victim = watches.getFirst();
                    var changed = changed(victim, change);
                    if (!changed.deliveries().equals(victim.deliveries())) {
                        watches.add(changed);
                    }
                    return copy(history, history.calls(), watches);
                });
    }

    private static WatchSession changed(
            WatchSession watch, Function<WatchDelivery, List<WatchDelivery>> change) {
        var deliveries = new ArrayList<WatchDelivery>();
        boolean done = false;
        for (var delivery : watch.deliveries()) {
            var replaced =
                    done || !(delivery instanceof WatchDelivery.Events)
                            ? List.of(delivery)
                            : change.apply(delivery);
            done = done || !replaced.equals(List.of(delivery));
            deliveries.addAll(replaced);
        }
        return new WatchSession(
                "changed",
                watch.member(),
                watch.span(),
                watch.start(),
                watch.filter(),
                watch.previous(),
                watch.complete(),
                deliveries);
    }

    /** The kind must be found in most of the seeds: in some the change makes no difference. */
    private static void everywhere(Kind kind, UnaryOperator<OperationHistory> change) {
        int found = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var history = new SimulatedHistory(seed, LENGTH).history();
            var changed = change.apply(history);
            var verdict = HistoryChecker.check(changed);
            if (changed.equals(history)) {
                assertThat(verdict.violations()).isEmpty();
                continue;
            }
            assertThat(verdict.violations()).as("seed " + seed).isNotEmpty();
            if (verdict.violations().stream().anyMatch(each -> each.kind() == kind)) {
                found++;
            }
        }
        assertThat(found).as("seeds in which " + kind + " is found").isGreaterThan(SEEDS / 2);
    }

    private static void assertKinds(OperationHistory history, Kind... kinds) {
        assertThat(HistoryChecker.check(history).violations())
                .extracting(Violation::kind)
                .containsOnly(kinds);
    }

    private static OperationHistory copy(OperationHistory history, List<RecordedCall> calls, List<WatchSession> watches) {
        return new OperationHistory(
                history.before(), history.lastRevision(), history.pending(), calls, watches);
    }

    private static OperationHistory history(long last, List<RecordedCall> calls, List<WatchSession> watches) {
        return new OperationHistory(ModelState.fresh(), last, List.of(), calls, watches);
    }

    private static RecordedCall call(ModelRequest request, long start, long end, long revision) {
        var answer =
                switch (request) {
                    case ModelRequest.Put put -> new ModelResponse.Put(null);
                    case ModelRequest.LeaseGrant(long id, long ttl) -> new ModelResponse.LeaseGranted(id, ttl);
                    case ModelRequest.LeaseRevoke revoke -> new ModelResponse.LeaseRevoked();
                    default -> throw new IllegalArgumentException(request.toString());
                };
        return new RecordedCall("c", "m", request, start, end, new CallOutcome.Succeeded(revision, answer));
    }

    private static RecordedCall answered(RecordedCall call, long revision, ModelResponse answer) {
        return new RecordedCall(
                call.client(),
                call.member(),
                call.request(),
                call.start(),
                call.end(),
                new CallOutcome.Succeeded(revision, answer));
    }

    private static long revision(RecordedCall call) {
        return ((CallOutcome.Succeeded) call.outcome()).revision();
    }

    private static ModelEvent forged(ModelEvent change) {
        var item = ((ModelEvent.Written) change).item();
        return new ModelEvent.Written(
                new ModelKeyValue(
                        item.key(),
                        "forged",
                        item.createRevision(),
                        item.modRevision(),
                        item.version(),
                        item.lease()),
                change.previous());
    }

    private static WatchSession watch(WatchDelivery... deliveries) {
        return new WatchSession(
                "w", "m", KeySpan.ALL, 2, WatchSession.EventFilter.NONE, true, 0, List.of(deliveries));
    }

    private static WatchSession watch(KeySpan span, WatchSession.EventFilter filter, ModelEvent change) {
        return new WatchSession(
                "w",
                "m",
                span,
                2,
                filter,
                true,
                0,
                List.of(new WatchDelivery.Created(0, 1), events(5, change)));
    }

    private static WatchDelivery events(long at, ModelEvent... changes) {
        return new WatchDelivery.Events(at, List.of(changes));
    }
}
