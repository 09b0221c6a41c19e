package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * The {@code behavior} rules for one scaling direction, with the API's defaults.
 *
 * @param window the stabilization window
 * @param selectPolicy {@code Max} for the policy with the largest change, {@code Min} for the
 *     smallest, {@code Disabled} for no change
 */
record ScalingRules(Duration window, String selectPolicy, List<HPAScalingPolicy> policies) {
    private static final int DEFAULT_PERIOD_SECONDS = 15;
    private static final List<HPAScalingPolicy> UP =
            List.of(
                    new HPAScalingPolicy(DEFAULT_PERIOD_SECONDS, "Pods", 4),
                    new HPAScalingPolicy(DEFAULT_PERIOD_SECONDS, "Percent", 100));
    private static final List<HPAScalingPolicy> DOWN =
            List.of(new HPAScalingPolicy(DEFAULT_PERIOD_SECONDS, "Percent", 100));

    ScalingRules {
        policies = List.copyOf(policies);
    }

    static ScalingBehavior of(@Nullable HorizontalPodAutoscalerBehavior behavior) {
        return behavior == null
                ? new ScalingBehavior.LegacyBehavior()
                : new ScalingBehavior.ConfiguredBehavior(
                        of(behavior.getScaleUp(), Duration.ZERO, UP),
                        of(
                                behavior.getScaleDown(),
                                ScalingBehavior.DEFAULT_DOWNSCALE_WINDOW,
                                DOWN));
    }

    private static ScalingRules of(
            @Nullable HPAScalingRules stated, Duration window, List<HPAScalingPolicy> policies) {
        if (stated == null) {
            return new ScalingRules(window, "Max", policies);
        }
        var seconds = stated.getStabilizationWindowSeconds();
        return new ScalingRules(
                seconds == null ? window : Duration.ofSeconds(seconds),
                stated.getSelectPolicy() == null ? "Max" : stated.getSelectPolicy(),
                stated.getPolicies().isEmpty() ? policies : stated.getPolicies());
    }

    /** Returns the highest replica count that the policies currently allow. */
    int highest(int current, ScalingHistory history, Instant now) {
        var sizes = sizes(current, history, now, ScalingRules::raised);
        return (selectPolicy.equals("Min") ? sizes.min() : sizes.max()).orElse(current);
    }

    /** Returns the lowest replica count that the policies currently allow. */
    int lowest(int current, ScalingHistory history, Instant now) {
        var sizes = sizes(current, history, now, ScalingRules::lowered);
        return (selectPolicy.equals("Min") ? sizes.max() : sizes.min()).orElse(current);
    }

    private interface PolicyFunction {
        int from(int start, HPAScalingPolicy policy);
    }

    private static int raised(int start, HPAScalingPolicy policy) {
        return isPercent(policy)
                ? (int) Math.ceil(start * (1 + policy.getValue() / 100.0))
                : start + policy.getValue();
    }

    private static int lowered(int start, HPAScalingPolicy policy) {
        return isPercent(policy)
                ? (int) (start * (1 - policy.getValue() / 100.0))
                : start - policy.getValue();
    }

    /**
     * Returns the replica limit of each policy, computed from the replica count at the start of the
     * policy's period.
     */
    private IntStream sizes(
            int current, ScalingHistory history, Instant now, PolicyFunction policyFunction) {
        if (selectPolicy.equals("Disabled")) {
            return IntStream.empty();
        }
        ToIntFunction<HPAScalingPolicy> start =
                policy ->
                        current - history.changeAfter(now.minusSeconds(policy.getPeriodSeconds()));
        return policies.stream()
                .mapToInt(policy -> policyFunction.from(start.applyAsInt(policy), policy));
    }

    private static boolean isPercent(HPAScalingPolicy policy) {
        return "Percent".equals(policy.getType());
    }
}
