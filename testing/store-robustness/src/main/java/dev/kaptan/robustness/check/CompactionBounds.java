package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.ModelRequest;

import java.util.stream.Stream;

/** Computes lower and upper bounds of the compacted revision at a given time. */
final class CompactionBounds {

    private CompactionBounds() {}

    /**
     * Returns the highest revision whose compaction was acknowledged before {@code time}. Later
     * reads of older revisions must fail.
     */
    static long acknowledged(OperationHistory history, long time) {
        return history.calls().stream()
                .filter(call -> call.end() < time)
                .filter(call -> call.outcome() instanceof CallOutcome.Succeeded)
                .mapToLong(CompactionBounds::revision)
                .reduce(history.before().compacted(), Math::max);
    }

    /** Returns the highest revision that the store may have been compacted to by {@code time}. */
    static long possible(OperationHistory history, long time) {
        return Stream.concat(history.pending().stream(), history.calls().stream())
                .filter(call -> call.start() <= time)
                .filter(call -> !(call.outcome() instanceof CallOutcome.Rejected))
                .mapToLong(CompactionBounds::revision)
                .reduce(history.before().compacted(), Math::max);
    }

    private static long revision(RecordedCall call) {
        return call.request() instanceof ModelRequest.Compact(long revision) ? revision : 0;
    }
}
