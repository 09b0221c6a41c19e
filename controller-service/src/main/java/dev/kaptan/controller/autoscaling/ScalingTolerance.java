package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;

import org.jspecify.annotations.Nullable;

/** How far usage may be from its target without a change (KEP-4951), as fractions of the target. */
record ScalingTolerance(double down, double up) {
    private static final double USUAL = 0.1;

    static ScalingTolerance of(@Nullable HorizontalPodAutoscalerBehavior behavior) {
        return behavior == null
                ? new ScalingTolerance(USUAL, USUAL)
                : new ScalingTolerance(of(behavior.getScaleDown()), of(behavior.getScaleUp()));
    }

    private static double of(@Nullable HPAScalingRules rules) {
        return rules == null || rules.getTolerance() == null
                ? USUAL
                : rules.getTolerance().getNumericalAmount().doubleValue();
    }

    boolean covers(double ratio) {
        return 1.0 - down <= ratio && ratio <= 1.0 + up;
    }
}
