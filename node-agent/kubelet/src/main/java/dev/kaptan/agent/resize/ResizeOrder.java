package dev.kaptan.agent.resize;

import dev.kaptan.agent.plan.ResizeState;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.Objects;

/** The order in which waiting resizes get free capacity (KEP-1287). */
final class ResizeOrder {
    static final Comparator<Pod> FIRST =
            Comparator.comparing(ResizeOrder::priority, Comparator.reverseOrder())
                    .thenComparing(pod -> !isGuaranteed(pod))
                    .thenComparing(
                            ResizeOrder::pendingSince,
                            Comparator.nullsLast(Comparator.naturalOrder()));

    private ResizeOrder() {}

    private static int priority(Pod pod) {
        return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0);
    }

    private static boolean isGuaranteed(Pod pod) {
        return pod.getStatus() != null && "Guaranteed".equals(pod.getStatus().getQosClass());
    }

    private static @Nullable String pendingSince(Pod pod) {
        return pod.getStatus() == null
                ? null
                : pod.getStatus().getConditions().stream()
                        .filter(condition ->
                                condition.getType().equals(ResizeState.PENDING_CONDITION))
                        .findFirst()
                        .map(PodCondition::getLastTransitionTime)
                        .orElse(null);
    }
}
