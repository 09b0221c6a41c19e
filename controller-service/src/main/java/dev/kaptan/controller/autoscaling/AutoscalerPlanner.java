package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.autoscaling.ScalingDecision.Condition;
import dev.kaptan.controller.autoscaling.ScalingDecision.WarningEvent;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpecBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes a workload's desired replicas, like upstream's {@code reconcileAutoscaler}. Does no I/O
 * except through the given {@link MetricsClient}.
 */
final class AutoscalerPlanner {
    private static final String ABLE = "AbleToScale";
    private static final String ACTIVE = "ScalingActive";
    static final String SCALED_TO_ZERO = "ScaledToZero";
    private static final int DEFAULT_CPU_UTILIZATION = 80;

    static final Condition SCALE_READ =
            new Condition(
                    ABLE,
                    true,
                    "SucceededGetScale",
                    "the HPA controller was able to get the target's current scale");

    private final HorizontalPodAutoscalerSpec spec;
    private final ScaleTarget target;
    private final WallAndMonotonicTime now;
    private final boolean scaledToZero;

    /**
     * The conditions by type. Insertion order is kept, so that the status lists them as upstream
     * does.
     */
    private final Map<String, Condition> conditions = new LinkedHashMap<>();

    private final List<WarningEvent> warnings = new ArrayList<>();
    private ScalingHistory history;

    private AutoscalerPlanner(
            HorizontalPodAutoscalerSpec spec,
            ScaleTarget target,
            ScalingHistory history,
            boolean scaledToZero,
            WallAndMonotonicTime now) {
        this.scaledToZero = scaledToZero;
        this.spec = spec;
        this.target = target;
        this.history = history;
        this.now = now;
    }

    /**
     * Computes the scaling decision for one sync.
     *
     * @param history the autoscaler's past recommendations and scale events; null on the first sync
     * @param scaledToZero whether the autoscaler itself scaled the target to zero; a target that a
     *     user scaled to zero is paused (KEP-2021)
     */
    static ScalingDecision plan(
            HorizontalPodAutoscalerSpec spec,
            String namespace,
            ScaleTarget target,
            MetricsClient source,
            @Nullable ScalingHistory history,
            boolean scaledToZero,
            WallAndMonotonicTime now) {
        var known =
                history == null
                        ? ScalingHistory.initial(target.replicas(), now.monotonic())
                        : history;
        return new AutoscalerPlanner(spec, target, known, scaledToZero, now)
                .plan(namespace, source);
    }

    /** Returns whether a replica count is between minReplicas and maxReplicas. */
    static boolean isWithinLimits(HorizontalPodAutoscalerSpec spec, int replicas) {
        return minReplicas(spec) <= replicas && replicas <= spec.getMaxReplicas();
    }

    private static int minReplicas(HorizontalPodAutoscalerSpec spec) {
        return spec.getMinReplicas() == null ? 1 : spec.getMinReplicas();
    }

    private ScalingDecision plan(String namespace, MetricsClient source) {
        int min = minReplicas(spec);
        int max = spec.getMaxReplicas();
        conditions.put(ABLE, SCALE_READ);
        if (target.replicas() == 0 && !scaledToZero) {
            setCondition(
                    ACTIVE,
                    false,
                    "ScalingDisabled",
                    "scaling is disabled since the replica count of the target is zero");
            return keep(List.of());
        }
        if (target.replicas() > max) {
            return rescale(max, "Current number of replicas above Spec.MaxReplicas", List.of());
        }
        if (target.replicas() < min) {
            return rescale(min, "Current number of replicas below Spec.MinReplicas", List.of());
        }
        var calculator =
                new ReplicaCalculator(target, ScalingTolerance.of(spec.getBehavior()), now.wall());
        return planFromMetrics(new MetricEvaluator(source, namespace, calculator), min, max);
    }

    private ScalingDecision planFromMetrics(MetricEvaluator reader, int min, int max) {
        var metrics = spec.getMetrics().isEmpty() ? List.of(defaultMetric()) : spec.getMetrics();
        var statuses = new ArrayList<MetricStatus>();
        ReplicaProposal.@Nullable Replicas largest = null;
        ReplicaProposal.@Nullable Failed failure = null;
        int failures = 0;
        for (var metric : metrics) {
            switch (reader.propose(metric)) {
                case ReplicaProposal.Replicas size -> {
                    statuses.add(size.status());
                    largest = larger(largest, size);
                }
                case ReplicaProposal.Failed failed -> {
                    statuses.add(MetricEvaluator.emptyStatus());
                    warnings.add(new WarningEvent(failed.reason(), failed.message()));
                    failure = failure == null ? failed : failure;
                    failures++;
                }
            }
        }
        if (largest == null || failure != null && largest.replicas() < target.replicas()) {
            return metricsFailed(failure, failures, statuses);
        }
        setCondition(
                ACTIVE,
                true,
                "ValidMetricFound",
                "the HPA was able to successfully calculate a replica count from "
                        + largest.name());
        return applyBehavior(
                largest, new ScalingBehavior.ReplicaBounds(target.replicas(), min, max), statuses);
    }

    /** Returns upstream's default metric: a target of 80% CPU utilization. */
    private static MetricSpec defaultMetric() {
        return new MetricSpecBuilder()
                .withType("Resource")
                .withNewResource()
                .withName("cpu")
                .withTarget(new MetricTarget(DEFAULT_CPU_UTILIZATION, null, "Utilization", null))
                .endResource()
                .build();
    }

    private static ReplicaProposal.Replicas larger(
            ReplicaProposal.@Nullable Replicas known, ReplicaProposal.Replicas other) {
        return known == null || known.replicas() == 0 || other.replicas() > known.replicas()
                ? other
                : known;
    }

    /**
     * Returns a decision that keeps the replica count and reports the first metric failure. Used if
     * all metrics failed, or if some failed and the rest would scale down.
     */
    private ScalingDecision metricsFailed(
            ReplicaProposal.@Nullable Failed first, int failures, List<MetricStatus> statuses) {
        if (first != null) {
            setCondition(
                    ACTIVE,
                    false,
                    first.reason(),
                    "the HPA was unable to compute the replica count: " + first.message());
            warnings.add(
                    new WarningEvent(
                            "FailedComputeMetricsReplicas",
                            "invalid metrics (%d invalid out of %d), first error is: %s%s"
                                    .formatted(
                                            failures,
                                            statuses.size(),
                                            first.context(),
                                            first.message())));
        }
        return new ScalingDecision(
                target.replicas(), null, conditions(), statuses, warnings, history, true);
    }

    private ScalingDecision applyBehavior(
            ReplicaProposal.Replicas size,
            ScalingBehavior.ReplicaBounds range,
            List<MetricStatus> statuses) {
        var scalingBehavior = ScalingRules.of(spec.getBehavior());
        var stable =
                scalingBehavior.stabilize(
                        size.replicas(), range.current(), history, now.monotonic());
        history = history.recommended(size.replicas(), now.monotonic());
        var limited = scalingBehavior.limit(stable.replicas(), range, history, now.monotonic());
        setCondition(ABLE, true, stable.reason(), stable.message());
        setCondition("ScalingLimited", limited.applied(), limited.reason(), limited.message());
        if (limited.replicas() == range.current()) {
            return new ScalingDecision(
                    range.current(), null, conditions(), statuses, warnings, history, false);
        }
        return rescale(
                limited.replicas(),
                size.replicas() > range.current()
                        ? size.name() + " above target"
                        : size.replicas() < range.current() ? "All metrics below target" : "",
                statuses);
    }

    private ScalingDecision rescale(int replicas, String reason, List<MetricStatus> statuses) {
        setCondition(
                ABLE,
                true,
                "SucceededRescale",
                "the HPA controller was able to update the target scale to " + replicas);
        if (replicas == 0) {
            setCondition(
                    SCALED_TO_ZERO,
                    true,
                    SCALED_TO_ZERO,
                    "the HPA controller scaled the workload to zero");
        } else {
            setCondition(
                    SCALED_TO_ZERO,
                    false,
                    "NotScaledToZero",
                    "the HPA controller did not scale the workload to zero");
        }
        if (spec.getBehavior() != null) {
            history = history.changed(replicas - target.replicas(), now.monotonic());
        }
        return new ScalingDecision(
                replicas, reason, conditions(), statuses, warnings, history, false);
    }

    private ScalingDecision keep(List<MetricStatus> statuses) {
        return new ScalingDecision(
                target.replicas(), null, conditions(), statuses, warnings, history, false);
    }

    private List<Condition> conditions() {
        return List.copyOf(conditions.values());
    }

    private void setCondition(String type, boolean status, String reason, String message) {
        conditions.put(type, new Condition(type, status, reason, message));
    }
}
