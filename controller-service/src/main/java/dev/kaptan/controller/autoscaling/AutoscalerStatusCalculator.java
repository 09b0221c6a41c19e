package dev.kaptan.controller.autoscaling;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.client.meta.ApiTimestamps;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerCondition;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatusBuilder;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Computes the status of an autoscaler after a sync. Has no side effects. */
final class AutoscalerStatusCalculator {

    private AutoscalerStatusCalculator() {}

    /**
     * Returns the status that results from a scaling decision.
     *
     * @param current the replica count that the sync observed
     */
    static HorizontalPodAutoscalerStatus after(
            HorizontalPodAutoscaler autoscaler,
            int current,
            ScalingDecision decision,
            Instant now) {
        var status = new HorizontalPodAutoscalerStatusBuilder(before(autoscaler));
        status.withObservedGeneration(autoscaler.getMetadata().getGeneration());
        status.withCurrentReplicas(current);
        if (!decision.retry()) {
            status.withDesiredReplicas(decision.replicas());
        }
        status.withCurrentMetrics(decision.metrics());
        if (decision.reason() != null) {
            status.withLastScaleTime(ApiTimestamps.seconds(now));
        }
        status.withConditions(conditions(autoscaler, decision.conditions(), now));
        return status.build();
    }

    /** Returns a copy of the status in which these conditions are set. */
    static HorizontalPodAutoscalerStatus with(
            HorizontalPodAutoscaler autoscaler,
            List<ScalingDecision.Condition> conditions,
            Instant now) {
        return before(autoscaler)
                .edit()
                .withConditions(conditions(autoscaler, conditions, now))
                .build();
    }

    /** Returns a status without what the release's controller does not report. */
    static HorizontalPodAutoscalerStatus of(
            KubernetesRelease release, HorizontalPodAutoscalerStatus status) {
        var reported = status.edit();
        if (!release.enables(FeatureGate.HPA_GENERATION)) {
            reported.withObservedGeneration(null);
        }
        if (!release.enables(FeatureGate.HPA_SCALE_TO_ZERO)) {
            reported.removeMatchingFromConditions(
                    each -> AutoscalerPlanner.SCALED_TO_ZERO.equals(each.getType()));
        }
        return reported.build();
    }

    static boolean isScaledToZero(HorizontalPodAutoscaler autoscaler) {
        return before(autoscaler).getConditions().stream()
                .anyMatch(each ->
                        AutoscalerPlanner.SCALED_TO_ZERO.equals(each.getType())
                                && "True".equals(each.getStatus()));
    }

    private static HorizontalPodAutoscalerStatus before(HorizontalPodAutoscaler autoscaler) {
        var status = autoscaler.getStatus();
        return status == null ? new HorizontalPodAutoscalerStatus() : status;
    }

    /** Merges the desired conditions into the existing ones. */
    private static List<HorizontalPodAutoscalerCondition> conditions(
            HorizontalPodAutoscaler autoscaler,
            List<ScalingDecision.Condition> desired,
            Instant now) {
        var conditions = new ArrayList<>(before(autoscaler).getConditions());
        for (var each : desired) {
            var next = new HorizontalPodAutoscalerCondition();
            next.setType(each.type());
            next.setStatus(each.status() ? "True" : "False");
            next.setReason(each.reason());

            next.setMessage(each.message());
            next.setLastTransitionTime(ApiTimestamps.seconds(now));
            int at = indexOf(conditions, each.type());
            if (at < 0) {
                conditions.add(next);
                continue;
            }
            if (Objects.equals(conditions.get(at).getStatus(), next.getStatus())) {
                next.setLastTransitionTime(conditions.get(at).getLastTransitionTime());
            }
            conditions.set(at, next);
        }
        return conditions;
    }

    private static int indexOf(List<HorizontalPodAutoscalerCondition> conditions, String type) {
        for (int i = 0; i < conditions.size(); i++) {
            if (conditions.get(i).getType().equals(type)) {
                return i;
            }
        }
        return -1;
    }
}
