package dev.kaptan.controller.autoscaling;

import java.time.Duration;
import java.time.Instant;

/**
 * A metric sample of one Pod.
 *
 * @param milli the value in milli-units
 * @param at the end of the measured interval
 * @param window the length of the interval
 */
record PodMetric(long milli, Instant at, Duration window) {

    /** Creates an assumed sample for a Pod that has no metric. */
    static PodMetric assumed(long milli) {
        return new PodMetric(milli, Instant.EPOCH, Duration.ZERO);
    }
}
