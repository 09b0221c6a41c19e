package dev.kaptan.exploration.judge;

import dev.kaptan.observation.settling.Settling;
import dev.kaptan.observation.state.Variation;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A run that the judge needs.
 *
 * @param earlier when each step before the last one has ended
 * @param last when the last step has ended; if a fault is planned, without that fault
 * @param afterFault replaces the goal of the last step once the fault is injected
 * @param variation what the states leave out
 */
public record RunPlan(
        Key key, List<Wait> earlier, Wait last, Goal afterFault, Variation variation) {

    /** Why a run is needed. */
    public enum Purpose {
        /** Shows how a scenario ends. */
        FIRST,
        /** Shows whether it ends so again. */
        REPEAT,
        /** Shows what the operator does after its work, for a whole timeout. */
        OBSERVE,
        INJECT,
        /** Shows whether a fault has the same effect again. */
        CONFIRM,
        /** Shows whether a periodic sync repairs a wrong state. */
        AWAIT_REQUEUE,
        /** Shows whether a periodic sync finishes the operator's work. */
        AWAIT_COMPLETION;

        /** Returns whether a wrong state is followed by a restart, to see if a sync repairs it. */
        public boolean triesRestart() {
            return this == FIRST || this == CONFIRM || this == AWAIT_REQUEUE;
        }
    }

    /**
     * Is equal for plans of which one run serves both.
     *
     * @param injection null for a run without a fault
     * @param ordinal the number of earlier runs of this scenario or injection
     */
    public record Key(
            Scenario scenario, @Nullable Injection injection, Purpose purpose, int ordinal) {}

    /** What a step waits for. */
    public record Wait(Goal goal, Settling.Limits limits) {}
}
