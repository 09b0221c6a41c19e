package dev.kaptan.exploration.judge;

import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * How one run ended.
 *
 * @param scenario the scenario whose last step the run has reached
 * @param fault null if none was injected
 * @param failure null if the run has settled
 */
public record RunResult(
        Scenario scenario,
        @Nullable Fault fault,
        FinalState state,
        @Nullable RunFailure failure,
        Ending ending,
        RunTrace trace) {

    /** Whether the run has reached the state that its plan expected. */
    public enum Ending {
        EXPECTED,
        /** It has failed, or has waited for a whole timeout. */
        UNEXPECTED,
        /** Unexpected, until the operator was restarted after the run. */
        REPAIRED_BY_RESTART,
        /** Unexpected, also after a restart of the operator. */
        UNREPAIRED
    }

    /** Returns what is wrong with this run, or null if it meets a goal. */
    public @Nullable Problem problem(Goal goal) {
        var differences = failure == null ? goal.unmetBy(state) : List.<Difference>of();
        return failure == null && differences.isEmpty() ? null : new Problem(this, differences);
    }

    public RunResult with(Ending other) {
        return new RunResult(scenario, fault, state, failure, other, trace);
    }

    /** Returns this run as one of a longer scenario, which did not get to its last step. */
    RunResult blocking(Scenario longer, String problem) {
        var reason =
                new RunFailure(
                        RunFailure.Reason.DIVERGES,
                        "The step \"%s\" %s.".formatted(scenario.name(), problem));
        return new RunResult(longer, null, state, reason, Ending.UNEXPECTED, trace);
    }
}
