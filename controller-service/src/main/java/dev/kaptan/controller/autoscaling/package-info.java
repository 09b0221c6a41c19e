/**
 * The HorizontalPodAutoscaler controller, which scales workloads by their metrics. Its decisions
 * are side-effect free and match upstream's. It does not collect metrics itself.
 */
@NullMarked
package dev.kaptan.controller.autoscaling;

import org.jspecify.annotations.NullMarked;
