package dev.kaptan.controller.tainteviction;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.placement.Tolerations;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/** Computes when a Pod must be evicted because of its Node's taints. Has no side effects. */
final class TaintEvictionDeadline {
    private TaintEvictionDeadline() {}

    /**
     * Returns the eviction time, which may be in the past, or null if the Pod may stay
     * indefinitely.
     *
     * @param since when the Pod was first seen with the taints; tolerationSeconds count from then,
     *     so that a Pod scheduled long after the taint was added gets the full time
     */
    static @Nullable Instant dueAt(Pod pod, List<Taint> taints, Instant since) {
        Long shortest = null;
        for (var taint : taints) {
            if (!"NoExecute".equals(taint.getEffect())) {
                continue;
            }
            var toleration =
                    pod.getSpec().getTolerations().stream()
                            .filter(each -> Tolerations.tolerates(each, taint))
                            .findFirst();
            if (toleration.isEmpty()) {
                return since;
            }
            var seconds = toleration.get().getTolerationSeconds();
            if (seconds != null && (shortest == null || seconds < shortest)) {
                shortest = seconds;
            }
        }
        return shortest == null
                ? null
                : ApiTimestamps.plusSecondsCapped(since, Math.max(0, shortest));
    }
}
