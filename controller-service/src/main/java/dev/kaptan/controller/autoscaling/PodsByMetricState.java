package dev.kaptan.controller.autoscaling;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pods grouped by how their metrics are used (upstream's {@code groupPods}).
 *
 * @param ready the number of ready Pods that have a metric
 * @param unready Pods that may still be warming up
 * @param missing Pods without a metric
 * @param ignored failed or terminating Pods
 */
record PodsByMetricState(int ready, Set<String> unready, Set<String> missing, Set<String> ignored) {

    /** For this long after a Pod starts, its CPU usage may reflect initialization. */
    private static final Duration CPU_INITIALIZATION = Duration.ofMinutes(5);

    /** A Pod that became unready this soon after starting is treated as never ready. */
    private static final Duration INITIAL_READINESS = Duration.ofSeconds(30);

    static PodsByMetricState of(
            List<Pod> pods, Map<String, PodMetric> metrics, boolean isCpu, Instant now) {
        var unready = new HashSet<String>();
        var missing = new HashSet<String>();
        var ignored = new HashSet<String>();
        int ready = 0;
        for (var pod : pods) {
            var name = pod.getMetadata().getName();
            var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
            var metric = metrics.get(name);
            if (OwnerReferences.isTerminating(pod) || "Failed".equals(phase)) {
                ignored.add(name);
            } else if ("Pending".equals(phase)) {
                unready.add(name);
            } else if (metric == null) {
                missing.add(name);
            } else if (isCpu && isWarmingUp(pod, metric, now)) {
                unready.add(name);
            } else {
                ready++;
            }
        }
        return new PodsByMetricState(ready, unready, missing, ignored);
    }

    private static boolean isWarmingUp(Pod pod, PodMetric metric, Instant now) {
        var condition = PodStatusQueries.condition(pod, "Ready");
        var start = ApiTimestamps.parse(pod.getStatus().getStartTime());
        var changed =
                condition == null ? null : ApiTimestamps.parse(condition.getLastTransitionTime());
        if (condition == null || start == null) {
            return true;
        }
        var since = changed == null ? Instant.EPOCH : changed;
        boolean notReady = "False".equals(condition.getStatus());
        return start.plus(CPU_INITIALIZATION).isAfter(now)
                ? notReady || metric.at().isBefore(since.plus(metric.window()))
                : notReady && start.plus(INITIAL_READINESS).isAfter(since);
    }

    /** Removes the metrics of ignored and unready Pods. */
    void removeExcluded(Map<String, PodMetric> metrics) {
        metrics.keySet().removeAll(ignored);
        metrics.keySet().removeAll(unready);
    }
}
