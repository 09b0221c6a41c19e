package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Computes the replica count that brings a metric to its target, like upstream's {@code
 * ReplicaCalculator}. Pods without metrics dampen a change but never reverse its direction. Has no
 * side effects.
 */
record ReplicaCalculator(ScaleTarget target, ScalingTolerance tolerance, Instant now) {

    private static final int PERCENT = 100;

    /** The ratio of usage to target, plus the average and utilization to report in the status. */
    private record Usage(double ratio, long average, int utilization) {}

    private interface UsageFunction {
        Usage of(Map<String, PodMetric> metrics) throws MetricException;
    }

    /**
     * Computes replicas for a utilization target, truncating to a whole percentage first, as
     * upstream does.
     */
    ReplicaRecommendation byUtilization(
            Map<String, PodMetric> metrics,
            int percent,
            String resource,
            @Nullable String container)
            throws MetricException {
        var left = new HashMap<>(metrics);
        var groups = groups(left, resource.equals("cpu"));
        var requests = PodRequestsCalculator.of(target.pods(), resource, container);
        return withMissingPods(
                left,
                groups,
                counted -> utilization(counted, requests, percent),
                pod -> requests.getOrDefault(pod, 0L) * Math.max(PERCENT, percent) / PERCENT);
    }

    private static Usage utilization(
            Map<String, PodMetric> metrics, Map<String, Long> requests, int percent)
            throws MetricException {
        long used = 0;
        long requested = 0;
        int known = 0;
        for (var entry : metrics.entrySet()) {
            var request = requests.get(entry.getKey());
            if (request != null) {
                used += entry.getValue().milli();
                requested += request;
                known++;
            }
        }
        if (requested == 0) {
            throw new MetricException("no metrics returned matched known pods");
        }
        int utilization = (int) (used * PERCENT / requested);
        return new Usage((double) utilization / percent, used / known, utilization);
    }

    /** Computes replicas for an AverageValue target of a per-Pod metric. */
    ReplicaRecommendation byAverage(Map<String, PodMetric> metrics, long desired, boolean isCpu)
            throws MetricException {
        var left = new HashMap<>(metrics);
        var groups = groups(left, isCpu);
        return withMissingPods(left, groups, counted -> average(counted, desired), pod -> desired);
    }

    private static Usage average(Map<String, PodMetric> metrics, long desired) {
        long sum = metrics.values().stream().mapToLong(PodMetric::milli).sum();
        long average = sum / metrics.size();
        return new Usage((double) average / desired, average, 0);
    }

    private PodsByMetricState groups(Map<String, PodMetric> metrics, boolean isCpu)
            throws MetricException {
        requirePods();
        var groups = PodsByMetricState.of(target.pods(), metrics, isCpu, now);
        groups.removeExcluded(metrics);
        if (metrics.isEmpty()) {
            throw new MetricException(
                    "did not receive metrics for targeted pods (pods might be unready)");
        }
        return groups;
    }

    private void requirePods() throws MetricException {
        if (target.pods().isEmpty()) {
            throw new MetricException(
                    "no pods returned by selector while calculating replica count");
        }
    }

    /**
     * Computes replicas, making conservative assumptions for unready Pods and Pods without a
     * metric.
     *
     * @param fallbackUsage the usage assumed for a Pod without a metric when scaling down
     */
    private ReplicaRecommendation withMissingPods(
            Map<String, PodMetric> metrics,
            PodsByMetricState groups,
            UsageFunction usageFunction,
            ToLongFunction<String> fallbackUsage)
            throws MetricException {
        var first = usageFunction.of(metrics);
        boolean up = first.ratio() > 1;
        boolean unreadyCount = up && !groups.unready().isEmpty();
        if (!unreadyCount && groups.missing().isEmpty()) {
            return tolerance.isWithin(first.ratio())
                    ? unchanged(first)
                    : of(ceil(first.ratio() * groups.ready()), first);
        }
        if (first.ratio() < 1) {
            assume(metrics, groups.missing(), fallbackUsage);
        } else if (up) {
            assume(metrics, groups.missing(), pod -> 0);
        }
        if (unreadyCount) {
            assume(metrics, groups.unready(), pod -> 0);
        }
        double ratio = usageFunction.of(metrics).ratio();
        if (tolerance.isWithin(ratio) || (up ? ratio < 1 : first.ratio() < 1 && ratio > 1)) {
            return unchanged(first);
        }
        int replicas = ceil(ratio * metrics.size());
        boolean directionChanged =
                ratio < 1 && replicas > target.replicas()
                        || ratio > 1 && replicas < target.replicas();
        return directionChanged ? unchanged(first) : of(replicas, first);
    }

    private static void assume(
            Map<String, PodMetric> metrics, Set<String> pods, ToLongFunction<String> milli) {
        pods.forEach(pod -> metrics.put(pod, PodMetric.assumed(milli.applyAsLong(pod))));
    }

    private ReplicaRecommendation unchanged(Usage usage) {
        return of(target.replicas(), usage);
    }

    private static ReplicaRecommendation of(int replicas, Usage usage) {
        return new ReplicaRecommendation(replicas, usage.average(), usage.utilization());
    }

    /** Computes replicas for a Value target of an object or external metric. */
    ReplicaRecommendation byValue(long usage, long desired) throws MetricException {
        double ratio = (double) usage / desired;
        if (target.replicas() == 0) {
            return new ReplicaRecommendation(ceil(ratio), usage, 0);
        }
        if (tolerance.isWithin(ratio)) {
            return new ReplicaRecommendation(target.replicas(), usage, 0);
        }
        requirePods();
        return new ReplicaRecommendation(ceil(ratio * readyPods()), usage, 0);
    }

    private long readyPods() {
        return target.pods().stream().filter(ReplicaCalculator::isReady).count();
    }

    private static boolean isReady(Pod pod) {
        return PodStatusQueries.isReady(pod) && PodStatusQueries.phase(pod).equals("Running");
    }

    /** Computes replicas for an AverageValue target of an object or external metric. */
    ReplicaRecommendation byAverageValue(long usage, long share) {
        int present = target.statusReplicas();
        double ratio = usage / ((double) share * present);
        int replicas = tolerance.isWithin(ratio) ? present : ceil((double) usage / share);
        long each = present == 0 ? 0 : (long) Math.ceil((double) usage / present);
        return new ReplicaRecommendation(replicas, each, 0);
    }

    private static int ceil(double replicas) {
        return (int) Math.ceil(replicas);
    }
}
