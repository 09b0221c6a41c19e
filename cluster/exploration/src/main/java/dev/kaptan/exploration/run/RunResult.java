package dev.kaptan.exploration.run;

import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.observation.timeline.TimelineEntry;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * How one run ended.
 *
 * @param scenario the scenario whose last step the run has reached
 * @param fault null if none was injected
 * @param failure null if the run has settled
 * @param points the faults that apply to the writes of the last step
 * @param lastStep the end of the timeline, from the last step on
 * @param diagnostics see {@link Testbed#diagnostics}
 */
public record RunResult(
        Scenario scenario,
        @Nullable Fault fault,
        FinalState state,
        @Nullable RunFailure failure,
        List<Fault> points,
        List<TimelineEntry> timeline,
        List<TimelineEntry> lastStep,
        String diagnostics) {

    /** Returns what is wrong with this run, or null if it meets a goal. */
    public @Nullable Problem problem(Goal goal) {
        var differences = failure == null ? goal.unmetBy(state) : List.<Difference>of();
        return failure == null && differences.isEmpty() ? null : new Problem(this, differences);
    }
}
