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
 * The rules of {@code behavior} for one direction, with the API's defaults.
 *
 * @param window how long a recommendation has to hold
 * @param select {@code Max} for the policy that changes most, {@code Min} for the one that changes
 *     least, {@code Disabled} for no change at all
 */
record ScalingRules(Duration window, String select, List<HPAScalingPolicy> policies) {
    private static final int QUARTER = 15;
    private static final List<HPAScalingPolicy> UP =
            List.of(
                    new HPAScalingPolicy(QUARTER, "Pods", 4),
                    new HPAScalingPolicy(QUARTER, "Percent", 100));
    private static final List<HPAScalingPolicy> DOWN =
            List.of(new HPAScalingPolicy(QUARTER, "Percent", 100));

    ScalingRules {
        policies = List.copyOf(policies);
    }

    static ScalingBehavior of(@Nullable HorizontalPodAutoscalerBehavior behavior) {
        return behavior == null
                ? new ScalingBehavior.LegacyBehavior()
                : new ScalingBehavior.ConfiguredBehavior(
                        of(behavior.getScaleUp(), Duration.ZERO, UP),
                        of(behavior.getScaleDown(), ScalingBehavior.DOWN_WINDOW, DOWN));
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

    /** The largest size that the policies allow now. */
    int highest(int current, ScalingHistory history, Instant now) {
        var sizes = sizes(current, history, now, ScalingRules::raised);
        return (select.equals("Min") ? sizes.min() : sizes.max()).orElse(current);
    }

    /** The smallest size that the policies allow now. */
    int lowest(int current, ScalingHistory history, Instant now) {
        var sizes = sizes(current, history, now, ScalingRules::lowered);
        return (select.equals("Min") ? sizes.max() : sizes.min()).orElse(current);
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

    /** Each policy counts from the size at the beginning of its period. */
    private IntStream sizes(int current, ScalingHistory history, Instant now, PolicyFunction step) {
        if (select.equals("Disabled")) {
            return IntStream.empty();
        }
        ToIntFunction<HPAScalingPolicy> start =
                policy ->
                        current - history.changeAfter(now.minusSeconds(policy.getPeriodSeconds()));
        return policies.stream().mapToInt(policy -> step.from(start.applyAsInt(policy), policy));
    }

    private static boolean isPercent(HPAScalingPolicy policy) {
        return "Percent".equals(policy.getType());
    }
}
