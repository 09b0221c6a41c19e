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
 * Decides the size of a workload as upstream's {@code reconcileAutoscaler}. Only the source of
 * metrics, an argument, does I/O.
 */
final class AutoscalerPlanner {
    private static final String ABLE = "AbleToScale";
    private static final String ACTIVE = "ScalingActive";
    private static final int USUAL_PERCENT = 80;

    private final HorizontalPodAutoscalerSpec spec;
    private final ScaleTarget target;
    private final SyncTime now;

    /** By type, in upstream's order: that of their first mention. */
    private final Map<String, Condition> conditions = new LinkedHashMap<>();

    private final List<WarningEvent> warnings = new ArrayList<>();
    private ScalingHistory history;

    private AutoscalerPlanner(
            HorizontalPodAutoscalerSpec spec, ScaleTarget target, ScalingHistory history, SyncTime now) {
        this.spec = spec;
        this.target = target;
        this.history = history;
        this.now = now;
    }

    /**
     * @param history null at the first look
     */
    static ScalingDecision plan(
            HorizontalPodAutoscalerSpec spec,
            String namespace,
            ScaleTarget target,
            MetricsClient source,
            @Nullable ScalingHistory history,
            SyncTime now) {
        var known =
                history == null ? ScalingHistory.begin(target.replicas(), now.steady()) : history;
        return new AutoscalerPlanner(spec, target, known, now).plan(namespace, source);
    }

    /** Whether a size is within the limits, where the metrics alone decide. */
    static boolean isWithinLimits(HorizontalPodAutoscalerSpec spec, int replicas) {
        return least(spec) <= replicas && replicas <= spec.getMaxReplicas();
    }

    private static int least(HorizontalPodAutoscalerSpec spec) {
        return spec.getMinReplicas() == null ? 1 : spec.getMinReplicas();
    }

    private ScalingDecision plan(String namespace, MetricsClient source) {
        int least = least(spec);
        int most = spec.getMaxReplicas();
        set(
                ABLE,
                true,
                "SucceededGetScale",
                "the HPA controller was able to get the target's current scale");
        if (target.replicas() == 0 && least != 0) {
            set(
                    ACTIVE,
                    false,
                    "ScalingDisabled",
                    "scaling is disabled since the replica count of the target is zero");
            return keep(List.of());
        }
        if (target.replicas() > most) {
            return resize(most, "Current number of replicas above Spec.MaxReplicas", List.of());
        }
        if (target.replicas() < least) {
            return resize(least, "Current number of replicas below Spec.MinReplicas", List.of());
        }
        var calculator =
                new ReplicaCalculator(target, ScalingTolerance.of(spec.getBehavior()), now.wall());
        return measured(new MetricEvaluator(source, namespace, calculator), least, most);
    }

    private ScalingDecision measured(MetricEvaluator reader, int least, int most) {
        var metrics = spec.getMetrics().isEmpty() ? List.of(usual()) : spec.getMetrics();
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
                    statuses.add(MetricEvaluator.none());
                    warnings.add(new WarningEvent(failed.reason(), failed.message()));
                    failure = failure == null ? failed : failure;
                    failures++;
                }
            }
        }
        if (largest == null || failure != null && largest.replicas() < target.replicas()) {
            return unknown(failure, failures, metrics.size());
        }
        set(
                ACTIVE,
                true,
                "ValidMetricFound",
                "the HPA was able to successfully calculate a replica count from "
                        + largest.name());
        return paced(largest, new ScalingBehavior.ReplicaBounds(target.replicas(), least, most), statuses);
    }

    /** What upstream's API fills in: 80 % of the requested CPU. */
    private static MetricSpec usual() {
        return new MetricSpecBuilder()
                .withType("Resource")
                .withNewResource()
                .withName("cpu")
                .withTarget(new MetricTarget(USUAL_PERCENT, null, "Utilization", null))
                .endResource()
                .build();
    }

    private static ReplicaProposal.Replicas larger(ReplicaProposal.@Nullable Replicas known, ReplicaProposal.Replicas other) {
        return known == null || known.replicas() == 0 || other.replicas() > known.replicas()
                ? other
                : known;
    }

    /** Some metrics are enough to scale up, only all of them to scale down. */
    private ScalingDecision unknown(ReplicaProposal.@Nullable Failed first, int failures, int metrics) {
        if (first != null) {
            set(
                    ACTIVE,
                    false,
                    first.reason(),
                    "the HPA was unable to compute the replica count: " + first.message());
            warnings.add(
                    new WarningEvent(
                            "FailedComputeMetricsReplicas",
                            "invalid metrics (%d invalid out of %d), first error is: %s%s"
                                    .formatted(
                                            failures, metrics, first.context(), first.message())));
        }
        return new ScalingDecision(target.replicas(), null, conditions(), null, warnings, history, true);
    }

    private ScalingDecision paced(ReplicaProposal.Replicas size, ScalingBehavior.ReplicaBounds range, List<MetricStatus> statuses) {
        var pace = ScalingRules.of(spec.getBehavior());
        var stable = pace.stabilize(size.replicas(), range.current(), history, now.steady());
        history = history.recommended(size.replicas(), now.steady());
        var limited = pace.restrict(stable.replicas(), range, history, now.steady());
        set(ABLE, true, stable.reason(), stable.message());
        set("ScalingLimited", limited.applied(), limited.reason(), limited.message());
        if (limited.replicas() == range.current()) {
            return new ScalingDecision(
                    range.current(), null, conditions(), statuses, warnings, history, false);
        }
        return resize(
                limited.replicas(),
                size.replicas() > range.current()
                        ? size.name() + " above target"
                        : size.replicas() < range.current() ? "All metrics below target" : "",
                statuses);
    }

    private ScalingDecision resize(int replicas, String reason, List<MetricStatus> statuses) {
        set(
                ABLE,
                true,
                "SucceededRescale",
                "the HPA controller was able to update the target scale to " + replicas);
        if (spec.getBehavior() != null) {
            history = history.changed(replicas - target.replicas(), now.steady());
        }
        return new ScalingDecision(replicas, reason, conditions(), statuses, warnings, history, false);
    }

    private ScalingDecision keep(List<MetricStatus> statuses) {
        return new ScalingDecision(
                target.replicas(), null, conditions(), statuses, warnings, history, false);
    }

    private List<Condition> conditions() {
        return List.copyOf(conditions.values());
    }

    private void set(String type, boolean holds, String reason, String message) {
        conditions.put(type, new Condition(type, holds, reason, message));
    }
}
