package dev.kaptan.controller.autoscaling;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pods by what their metrics are worth (upstream's {@code groupPods}).
 *
 * @param ready how many count as they are
 * @param unready that may still warm up
 * @param missing without a metric
 * @param ignored that fail or go
 */
record PodGroups(int ready, Set<String> unready, Set<String> missing, Set<String> ignored) {

    /** For so long after its start a Pod's CPU may be that of its start. */
    private static final Duration CPU_INITIALIZATION = Duration.ofMinutes(5);

    /** A Pod that turned unready so soon after its start was never ready. */
    private static final Duration INITIAL_READINESS = Duration.ofSeconds(30);

    static PodGroups of(List<Pod> pods, Map<String, PodMetric> metrics, boolean ofCpu, Instant now) {
        var unready = new HashSet<String>();
        var missing = new HashSet<String>();
        var ignored = new HashSet<String>();
        int ready = 0;
        for (var pod : pods) {
            var name = pod.getMetadata().getName();
            var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
            var metric = metrics.get(name);
            if (OwnerReferences.terminating(pod) || "Failed".equals(phase)) {
                ignored.add(name);
            } else if ("Pending".equals(phase)) {
                unready.add(name);
            } else if (metric == null) {
                missing.add(name);
            } else if (ofCpu && isWarmingUp(pod, metric, now)) {
                unready.add(name);
            } else {
                ready++;
            }
        }
        return new PodGroups(ready, unready, missing, ignored);
    }

    private static boolean isWarmingUp(Pod pod, PodMetric metric, Instant now) {
        var condition = PodState.condition(pod, "Ready");
        var start = ApiTimestamps.parse(pod.getStatus().getStartTime());
        var changed = condition == null ? null : ApiTimestamps.parse(condition.getLastTransitionTime());
        if (condition == null || start == null) {
            return true;
        }
        var since = changed == null ? Instant.EPOCH : changed;
        boolean notReady = "False".equals(condition.getStatus());
        return start.plus(CPU_INITIALIZATION).isAfter(now)
                ? notReady || metric.at().isBefore(since.plus(metric.window()))
                : notReady && start.plus(INITIAL_READINESS).isAfter(since);
    }

    /** Takes the metrics away that do not count. */
    void clean(Map<String, PodMetric> metrics) {
        metrics.keySet().removeAll(ignored);
        metrics.keySet().removeAll(unready);
    }
}
