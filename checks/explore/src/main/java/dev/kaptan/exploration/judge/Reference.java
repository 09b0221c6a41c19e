package dev.kaptan.exploration.judge;

import java.util.List;
import java.util.stream.Stream;

/**
 * The runs of one scenario without a fault.
 *
 * @param runs the first one, and the others that have settled
 * @param observed those whose state did not change for a whole timeout. Any other run may have
 *     ended before a timer of the operator.
 * @param attempts the number of all runs, including failed ones
 * @param unexplained whether a run has ended differently, and the reason is still open
 */
record Reference(
        List<RunResult> runs, List<RunResult> observed, int attempts, boolean unexplained) {
    static final Reference EMPTY = new Reference(List.of(), List.of(), 0, false);

    /** Returns the runs whose states are correct by definition. */
    List<RunResult> accepted() {
        return observed.isEmpty() ? runs.subList(0, 1) : observed;
    }

    RunResult first() {
        return accepted().getFirst();
    }

    Reference with(RunResult run, boolean wasObserved, boolean deviates) {
        return new Reference(
                appended(runs, run),
                wasObserved ? appended(observed, run) : observed,
                attempts + 1,
                unexplained || deviates);
    }

    /**
     * A failure ends the search for an explanation. If it was the observation that failed, the
     * first run stands in for it.
     */
    Reference withFailedAttempt(boolean observing) {
        return new Reference(runs, observing ? accepted() : observed, attempts + 1, false);
    }

    Reference withoutRuns() {
        return new Reference(List.of(), List.of(), attempts, false);
    }

    /** A third run tells values that are new in every run from outcomes that alternate. */
    boolean canBeExplained() {
        return observed.size() >= 2 && runs.size() >= 3;
    }

    Reference explained() {
        return new Reference(runs, observed, attempts, false);
    }

    static <T> List<T> appended(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
