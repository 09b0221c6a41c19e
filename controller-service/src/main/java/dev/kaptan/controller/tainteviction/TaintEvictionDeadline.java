package dev.kaptan.controller.tainteviction;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.placement.Tolerations;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/** When a Pod has to leave its Node because of taints. Pure. */
final class TaintEvictionDeadline {
    private TaintEvictionDeadline() {}

    /**
     * The moment, which may be past, or null when it may stay for ever.
     *
     * @param since when the Pod was first seen beside the taints: tolerated time counts from there,
     *     so that a Pod that comes to a Node long after its taint has all of it
     */
    static @Nullable Instant dueAt(Pod pod, List<Taint> taints, Instant since) {
        Long shortest = null;
        for (var taint : taints) {
            if (!"NoExecute".equals(taint.getEffect())) {
                continue;
            }
            var toleration =
                    pod.getSpec().getTolerations().stream()
                            .filter(each -> Tolerations.covers(each, taint))
                            .findFirst();
            if (toleration.isEmpty()) {
                return since;
            }
            var seconds = toleration.get().getTolerationSeconds();
            if (seconds != null && (shortest == null || seconds < shortest)) {
                shortest = seconds;
            }
        }
        return shortest == null ? null : ApiTimestamps.later(since, Math.max(0, shortest));
    }
}
