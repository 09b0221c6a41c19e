package dev.kaptan.controller.autoscaling;

import java.time.Instant;

/**
 * When an autoscaler looks, by two clocks.
 *
 * @param wall to compare with the times of Pods and metrics
 * @param steady for windows and periods, which a clock that is set must not shorten or stretch
 */
record SyncTime(Instant wall, Instant steady) {}
