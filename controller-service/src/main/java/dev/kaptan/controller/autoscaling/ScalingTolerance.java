package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;

import org.jspecify.annotations.Nullable;

/**
 * How far usage may deviate from its target without scaling (KEP-4951), as fractions of the target.
 */
record ScalingTolerance(double down, double up) {
    private static final double DEFAULT = 0.1;

    static ScalingTolerance of(@Nullable HorizontalPodAutoscalerBehavior behavior) {
        return behavior == null
                ? new ScalingTolerance(DEFAULT, DEFAULT)
                : new ScalingTolerance(of(behavior.getScaleDown()), of(behavior.getScaleUp()));
    }

    private static double of(@Nullable HPAScalingRules rules) {
        return rules == null || rules.getTolerance() == null
                ? DEFAULT
                : rules.getTolerance().getNumericalAmount().doubleValue();
    }

    boolean isWithin(double ratio) {
        return 1.0 - down <= ratio && ratio <= 1.0 + up;
    }
}
