package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.stream.Stream;

/**
 * Checks a recorded history of calls: replays its writes in revision order, then verifies every
 * call and every watch against the replay.
 */
public final class HistoryChecker {

    private HistoryChecker() {}

    public static CheckResult check(OperationHistory history) {
        var violations = new ViolationCollector();
        var leases = new LeaseLifetimes(history);
        var timeline = new HistoryReplayer(history, leases, violations).run();
        new ResponseChecker(history, timeline, leases, violations).check();
        new RealTimeOrderChecker(history, timeline, violations).check();
        history.watches()
                .forEach(watch -> new WatchChecker(watch, timeline, history, violations).check());

        var happened = new HashSet<>(timeline.recovered().values());
        var pending = new ArrayList<RecordedCall>();
        Stream.concat(history.pending().stream(), history.calls().stream())
                .filter(call -> call.outcome() instanceof CallOutcome.Unknown)
                .filter(call -> !happened.contains(call))
                .forEach(pending::add);
        return new CheckResult(
                violations.all(),
                timeline.at(timeline.last()).withCompacted(compacted(history)),
                pending,
                happened.size());
    }

    private static long compacted(OperationHistory history) {
        return CompactionBounds.acknowledged(history, Long.MAX_VALUE);
    }
}
