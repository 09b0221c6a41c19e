package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.ScorePlugin;

/** Normalizes raw scores to the range 0 to 100. */
public final class ScoreNormalization {

    private ScoreNormalization() {}

    /** Scales the scores so that the highest becomes 100. */
    public static long[] highestIsBest(long[] raw) {
        long highest = highest(raw);
        if (highest > 0) {
            for (int i = 0; i < raw.length; i++) {
                raw[i] = ScorePlugin.MAX_SCORE * raw[i] / highest;
            }
        }
        return raw;
    }

    /** Scales and reverses the scores: zero becomes 100 and the highest becomes 0. */
    public static long[] lowestIsBest(long[] raw) {
        highestIsBest(raw);
        for (int i = 0; i < raw.length; i++) {
            raw[i] = ScorePlugin.MAX_SCORE - raw[i];
        }
        return raw;
    }

    private static long highest(long[] raw) {
        long highest = 0;
        for (long one : raw) {
            highest = Math.max(highest, one);
        }
        return highest;
    }
}
