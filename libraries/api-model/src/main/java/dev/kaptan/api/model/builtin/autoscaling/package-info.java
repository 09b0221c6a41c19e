/**
 * Defaulting, validation and conversion of both HorizontalPodAutoscaler versions. This package does
 * no scaling.
 */
@NullMarked
package dev.kaptan.api.model.builtin.autoscaling;

import org.jspecify.annotations.NullMarked;
