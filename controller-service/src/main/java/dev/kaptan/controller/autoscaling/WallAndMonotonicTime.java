package dev.kaptan.controller.autoscaling;

import java.time.Instant;

/**
 * The time of an autoscaler sync, on two clocks.
 *
 * @param wall for comparison with Pod and metric timestamps
 * @param monotonic for stabilization windows and policy periods, which must not be affected by
 *     clock adjustments
 */
record WallAndMonotonicTime(Instant wall, Instant monotonic) {}
