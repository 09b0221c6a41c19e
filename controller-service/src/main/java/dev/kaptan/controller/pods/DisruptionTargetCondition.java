package dev.kaptan.controller.pods;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.ArrayList;

/**
 * Writes the DisruptionTarget condition, which shows that the cluster is terminating a Pod
 * (KEP-3329).
 */
public final class DisruptionTargetCondition {
    /** The condition type. */
    public static final String TYPE = "DisruptionTarget";

    private DisruptionTargetCondition() {}

    /** Sets the condition to True. */
    public static void mark(
            KubernetesClient client, Pod pod, String reason, String message, String now) {
        client.resource(marked(pod, reason, message, now)).patchStatus();
    }

    /** Returns a copy of the Pod in which the condition is True. */
    public static Pod marked(Pod pod, String reason, String message, String now) {
        return with(pod, condition(reason, message, now));
    }

    /** Sets the condition to False, unless the Pod has changed since it was read. */
    public static void reset(KubernetesClient client, Pod pod, String now) {
        var condition =
                new PodConditionBuilder()
                        .withType(TYPE)
                        .withStatus("False")
                        .withLastTransitionTime(now)
                        .build();
        client.resource(with(pod, condition)).updateStatus();
    }

    private static PodCondition condition(String reason, String message, String now) {
        return new PodConditionBuilder()
                .withType(TYPE)
                .withStatus("True")
                .withReason(reason)
                .withMessage(message)
                .withLastTransitionTime(now)
                .build();
    }

    private static Pod with(Pod pod, PodCondition condition) {
        condition.setObservedGeneration(pod.getMetadata().getGeneration());
        var conditions = new ArrayList<PodCondition>();
        if (pod.getStatus() != null) {
            conditions.addAll(pod.getStatus().getConditions());
        }
        conditions.stream()
                .filter(each -> each.getType().equals(TYPE))
                .filter(each -> condition.getStatus().equals(each.getStatus()))
                .forEach(each -> condition.setLastTransitionTime(each.getLastTransitionTime()));
        conditions.removeIf(each -> each.getType().equals(condition.getType()));
        conditions.add(condition);
        return new PodBuilder(pod).editOrNewStatus().withConditions(conditions).endStatus().build();
    }
}
