package dev.kaptan.agent.probe;

import dev.kaptan.agent.plan.ProbeResults.ProbeResult;

/**
 * Tracks consecutive probe results. The overall result changes once the success or failure
 * threshold is reached.
 *
 * @param last whether the latest probe succeeded
 * @param streakLength the number of consecutive equal results
 */
record ProbeResultStreak(ProbeResult result, boolean last, int streakLength) {

    static final ProbeResultStreak EMPTY = new ProbeResultStreak(ProbeResult.UNKNOWN, false, 0);

    ProbeResultStreak plus(boolean success, int successThreshold, int failureThreshold) {
        int length = streakLength > 0 && last == success ? streakLength + 1 : 1;
        boolean reached = length >= (success ? successThreshold : failureThreshold);
        var newResult = success ? ProbeResult.SUCCESS : ProbeResult.FAILURE;
        return new ProbeResultStreak(reached ? newResult : result, success, length);
    }
}
