package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * How many replicas bring a metric to its target: upstream's {@code ReplicaCalculator}. Pods that
 * say nothing count so that they damp a change and never turn its direction. Pure.
 */
record ReplicaCalculator(ScaleTarget target, ScalingTolerance tolerance, Instant now) {

    private static final int PERCENT = 100;

    /** The part of a target that is used, with what the status shows of it. */
    private record Usage(double ratio, long average, int utilization) {}

    private interface UsageFunction {
        Usage of(Map<String, PodMetric> metrics) throws MetricException;
    }

    /** By the utilisation of requests; a whole number of percents, as upstream cuts it first. */
    ReplicaRecommendation byUtilization(
            Map<String, PodMetric> metrics, int percent, String resource, @Nullable String container)
            throws MetricException {
        var left = new HashMap<>(metrics);
        var groups = groups(left, resource.equals("cpu"));
        var requests = PodRequests.of(target.pods(), resource, container);
        return balanced(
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

    /** By the average of a value over Pods. */
    ReplicaRecommendation byAverage(Map<String, PodMetric> metrics, long wanted, boolean ofCpu)
            throws MetricException {
        var left = new HashMap<>(metrics);
        var groups = groups(left, ofCpu);
        return balanced(left, groups, counted -> average(counted, wanted), pod -> wanted);
    }

    private static Usage average(Map<String, PodMetric> metrics, long wanted) {
        long sum = metrics.values().stream().mapToLong(PodMetric::milli).sum();
        long average = sum / metrics.size();
        return new Usage((double) average / wanted, average, 0);
    }

    private PodGroups groups(Map<String, PodMetric> metrics, boolean ofCpu) throws MetricException {
        requirePods();
        var groups = PodGroups.of(target.pods(), metrics, ofCpu, now);
        groups.clean(metrics);
        if (metrics.isEmpty()) {
            throw new MetricException(
                    "did not receive metrics for targeted pods (pods might be unready)");
        }
        return groups;
    }

    private void requirePods() throws MetricException {
        if (target.pods().isEmpty()) {
            throw new MetricException("no pods returned by selector while calculating replica count");
        }
    }

    /**
     * @param high what a Pod without a metric is taken to use on the way down
     */
    private ReplicaRecommendation balanced(
            Map<String, PodMetric> metrics,
            PodGroups groups,
            UsageFunction measure,
            ToLongFunction<String> high)
            throws MetricException {
        var first = measure.of(metrics);
        boolean up = first.ratio() > 1;
        boolean unreadyCount = up && !groups.unready().isEmpty();
        if (!unreadyCount && groups.missing().isEmpty()) {
            return tolerance.covers(first.ratio())
                    ? stay(first)
                    : of(ceil(first.ratio() * groups.ready()), first);
        }
        if (first.ratio() < 1) {
            assume(metrics, groups.missing(), high);
        } else if (up) {
            assume(metrics, groups.missing(), pod -> 0);
        }
        if (unreadyCount) {
            assume(metrics, groups.unready(), pod -> 0);
        }
        double ratio = measure.of(metrics).ratio();
        if (tolerance.covers(ratio) || (up ? ratio < 1 : first.ratio() < 1 && ratio > 1)) {
            return stay(first);
        }
        int replicas = ceil(ratio * metrics.size());
        boolean turned =
                ratio < 1 && replicas > target.replicas()
                        || ratio > 1 && replicas < target.replicas();
        return turned ? stay(first) : of(replicas, first);
    }

    private static void assume(
            Map<String, PodMetric> metrics, Set<String> pods, ToLongFunction<String> milli) {
        pods.forEach(pod -> metrics.put(pod, PodMetric.assumed(milli.applyAsLong(pod))));
    }

    private ReplicaRecommendation stay(Usage usage) {
        return of(target.replicas(), usage);
    }

    private static ReplicaRecommendation of(int replicas, Usage usage) {
        return new ReplicaRecommendation(replicas, usage.average(), usage.utilization());
    }

    /** By a value that ready Pods share out among themselves. */
    ReplicaRecommendation byValue(long usage, long wanted) throws MetricException {
        double ratio = (double) usage / wanted;
        if (target.replicas() == 0) {
            return new ReplicaRecommendation(ceil(ratio), usage, 0);
        }
        if (tolerance.covers(ratio)) {
            return new ReplicaRecommendation(target.replicas(), usage, 0);
        }
        requirePods();
        return new ReplicaRecommendation(ceil(ratio * readyPods()), usage, 0);
    }

    private long readyPods() {
        return target.pods().stream().filter(ReplicaCalculator::isReady).count();
    }

    private static boolean isReady(Pod pod) {
        return PodState.ready(pod) && PodState.phase(pod).equals("Running");
    }

    /** By a value of which each Pod should have a part. */
    ReplicaRecommendation byShare(long usage, long share) {
        int present = target.present();
        double ratio = usage / ((double) share * present);
        int replicas = tolerance.covers(ratio) ? present : ceil((double) usage / share);
        long each = present == 0 ? 0 : (long) Math.ceil((double) usage / present);
        return new ReplicaRecommendation(replicas, each, 0);
    }

    private static int ceil(double replicas) {
        return (int) Math.ceil(replicas);
    }
}
