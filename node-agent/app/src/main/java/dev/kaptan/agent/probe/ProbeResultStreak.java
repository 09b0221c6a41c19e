package dev.kaptan.agent.probe;

import dev.kaptan.agent.plan.ProbeResults.ProbeResult;

/**
 * What a row of results adds up to: the verdict turns after as many equal results as its threshold
 * asks for.
 *
 * @param last the latest result
 * @param run how many equal results came in a row
 */
record ProbeResultStreak(ProbeResult verdict, boolean last, int run) {

    static final ProbeResultStreak EMPTY = new ProbeResultStreak(ProbeResult.UNKNOWN, false, 0);

    ProbeResultStreak plus(boolean success, int successThreshold, int failureThreshold) {
        int length = run > 0 && last == success ? run + 1 : 1;
        boolean reached = length >= (success ? successThreshold : failureThreshold);
        var turned = success ? ProbeResult.SUCCESS : ProbeResult.FAILURE;
        return new ProbeResultStreak(reached ? turned : verdict, success, length);
    }
}
