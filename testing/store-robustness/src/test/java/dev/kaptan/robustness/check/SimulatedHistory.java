package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.history.WatchSession;
import dev.kaptan.robustness.model.EtcdModel;
import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelComparison;
import dev.kaptan.robustness.model.ModelEvent;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelState;
import dev.kaptan.robustness.model.ModelTransition;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A history that the model itself gave to concurrent callers: each call takes effect at a moment of
 * its own between its start and its end, and the answers of some are lost.
 */
final class SimulatedHistory {

    private static final long SECOND = 1_000_000_000L;

    final List<RecordedCall> calls = new ArrayList<>();
    final List<WatchSession> watches = new ArrayList<>();
    private final SplittableRandom random;
    private final List<List<ModelEvent>> changes = new ArrayList<>();
    private final List<ModelState> states = new ArrayList<>();
    private long clock = SECOND;
    private int unique;
    private long lease;

    SimulatedHistory(long seed, int length) {
        random = new SplittableRandom(seed);
        states.add(ModelState.fresh());
        for (int i = 0; i < length; i++) {
            step();
        }
        watch("all", KeySpan.ALL, 0, WatchSession.EventFilter.NONE);
        watch("some", KeySpan.prefix("k1"), 0, WatchSession.EventFilter.NONE);
        watch("removals", KeySpan.ALL, 2, WatchSession.EventFilter.NO_PUT);
        watch("late", KeySpan.ALL, Math.max(2, last().revision() / 2), WatchSession.EventFilter.NONE);
    }

    OperationHistory history() {
        return new OperationHistory(ModelState.fresh(), last().revision(), List.of(), calls, watches);
    }

    /** The same with other calls and watches. */
    OperationHistory with(List<RecordedCall> otherCalls, List<WatchSession> otherWatches) {
        return new OperationHistory(ModelState.fresh(), last().revision(), List.of(), otherCalls, otherWatches);
    }

    private ModelState last() {
        return states.getLast();
    }

    private void step() {
        clock += 1 + random.nextLong(SECOND / 100);
        var request = request();
        long start = clock - random.nextLong(SECOND / 50);
        long end = clock + random.nextLong(SECOND / 50);
        if (random.nextInt(10) == 0) {
            lose(request, start, end);
            return;
        }
        if (request instanceof ModelRequest.Get get && get.revision() != 0) {
            calls.add(new RecordedCall("c", "m", get, start, end, readPast(get)));
            return;
        }
        var outcome =
                switch (EtcdModel.apply(last(), request)) {
                    case ModelTransition.Applied(var next, var answer, var made) -> {
                        apply(next, made);
                        yield new CallOutcome.Succeeded(next.revision(), answer);
                    }
                    case ModelTransition.Rejected(var reason) -> new CallOutcome.Rejected(reason);
                };
        calls.add(new RecordedCall("c", "m", request, start, end, outcome));
    }

    private CallOutcome readPast(ModelRequest.Get get) {
        var past =
                states.stream()
                        .filter(state -> state.revision() == get.revision())
                        .findFirst()
                        .orElseThrow();
        return new CallOutcome.Succeeded(last().revision(), EtcdModel.read(past, get));
    }

    private void lose(ModelRequest request, long start, long end) {
        if (!(request instanceof ModelRequest.Get)
                && random.nextBoolean()
                && EtcdModel.apply(last(), request) instanceof ModelTransition.Applied(var next, var a, var made)) {
            apply(next, made);
        }
        calls.add(new RecordedCall("c", "m", request, start, end, new CallOutcome.Unknown("lost")));
    }

    private void apply(ModelState next, List<ModelEvent> made) {
        if (!made.isEmpty()) {
            changes.add(made);
        }
        states.add(next);
    }

    private ModelRequest request() {
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> new ModelRequest.Put(key(), value(), 0, random.nextBoolean());
            case 3 -> new ModelRequest.Delete(KeySpan.one(key()), random.nextBoolean());
            case 4 -> new ModelRequest.Delete(KeySpan.prefix("k" + random.nextInt(3)), true);
            case 5 -> {
                var key = key();
                var there = last().items().get(key);
                long expected = random.nextInt(3) == 0 || there == null ? 0 : there.modRevision();
                yield new ModelRequest.Txn(
                        List.of(ModelComparison.modRevision(key, expected)),
                        List.of(new ModelRequest.Put(key, value(), 0, true)),
                        List.of(ModelRequest.Get.newest(KeySpan.one(key))));
            }
            case 6 ->
                    new ModelRequest.Txn(
                            List.of(),
                            List.of(
                                    new ModelRequest.Put("k1a", value(), 0, false),
                                    new ModelRequest.Put("k2a", value(), 0, false)),
                            List.of());
            case 7 -> leased();
            case 8 -> ModelRequest.Get.at(KeySpan.ALL, 1 + random.nextLong(last().revision()));
            default -> ModelRequest.Get.newest(random.nextBoolean() ? KeySpan.ALL : KeySpan.one(key()));
        };
    }

    private ModelRequest leased() {
        if (lease != 0 && random.nextBoolean()) {
            return random.nextInt(3) == 0
                    ? new ModelRequest.LeaseRevoke(lease)
                    : new ModelRequest.Put(key(), value(), lease, false);
        }
        return new ModelRequest.LeaseGrant(++lease, 600);
    }

    private String key() {
        return "k" + random.nextInt(3) + (char) ('a' + random.nextInt(3));
    }

    private String value() {
        return "v" + unique++;
    }

    private void watch(String name, KeySpan span, long start, WatchSession.EventFilter filter) {
        var session = new WatchSession(name, "m", span, start, filter, true, 0, List.of());
        var deliveries = new ArrayList<WatchDelivery>();
        deliveries.add(new WatchDelivery.Created(0, 1));
        long at = clock + SECOND;
        var batch = new ArrayList<ModelEvent>();
        for (var made : changes) {
            if (made.getFirst().revision() < start) {
                continue;
            }
            made.stream().filter(session::wants).forEach(batch::add);
            if (!batch.isEmpty() && random.nextBoolean()) {
                deliveries.add(new WatchDelivery.Events(at++, batch));
                batch.clear();
            }
            if (batch.isEmpty() && random.nextInt(5) == 0) {
                deliveries.add(new WatchDelivery.Progress(at++, made.getFirst().revision()));
            }
        }
        if (!batch.isEmpty()) {
            deliveries.add(new WatchDelivery.Events(at, batch));
        }
        long all = last().revision();
        watches.add(new WatchSession(name, "m", span, start, filter, true, all, deliveries));
    }
}
