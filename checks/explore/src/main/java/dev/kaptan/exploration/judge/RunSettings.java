package dev.kaptan.exploration.judge;

import dev.kaptan.helpers.UserException;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of all runs of an exploration. Durations are real time.
 *
 * @param quietPeriod how long nothing may happen before a run in the expected state ends
 * @param timeout how long the operator may take for its next step toward the expected state
 * @param requeueDelay how long it may take to repair a state by a periodic sync
 * @param ignoredFields dotted field paths by kind
 */
public record RunSettings(
        Duration quietPeriod,
        Duration timeout,
        Duration requeueDelay,
        Map<String, List<String>> ignoredFields) {

    private static final int LONG_QUIET_PERIODS = 5;

    public RunSettings {
        if (!quietPeriod.isPositive() || !timeout.isPositive()) {
            throw new UserException("the quiet period and the timeout must be positive");
        }
        ignoredFields = Map.copyOf(ignoredFields);
    }

    /** Without an expected state, only a long silence shows that the operator has finished. */
    public Duration longQuietPeriod() {
        return quietPeriod.multipliedBy(LONG_QUIET_PERIODS);
    }
}
