package dev.kaptan.controller.autoscaling;

import java.time.Duration;
import java.time.Instant;

/**
 * A metric of one Pod.
 *
 * @param milli its value in thousandths
 * @param at the end of the interval that was measured
 * @param window the length of the interval
 */
record PodMetric(long milli, Instant at, Duration window) {

    /** Stands in for a Pod that has no sample. */
    static PodMetric assumed(long milli) {
        return new PodMetric(milli, Instant.EPOCH, Duration.ZERO);
    }
}
