package dev.kaptan.scheduler;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.PodSchedulingState;
import dev.kaptan.scheduler.model.SchedulingConstraints;

import java.util.List;
import java.util.Map;

/** Pod fixtures. Each method changes one property of a Pod that has no requests. */
public final class TestPods {

    private TestPods() {}

    public static CachedPod pod(String name) {
        return new CachedPod(
                new PodId("default", name, "uid-" + name),
                Map.of(),
                null,
                0,
                true,
                "default-scheduler",
                PodResourceDemand.NONE,
                SchedulingConstraints.NONE,
                PodSchedulingState.NEW);
    }

    public static CachedPod priority(CachedPod pod, int priority) {
        return new CachedPod(
                pod.id(),
                pod.labels(),
                pod.owner(),
                priority,
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    public static CachedPod labels(CachedPod pod, Map<String, String> labels) {
        return new CachedPod(
                pod.id(),
                labels,
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    public static CachedPod owner(CachedPod pod, String owner) {
        return new CachedPod(
                pod.id(),
                pod.labels(),
                owner,
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    public static CachedPod demand(CachedPod pod, PodResourceDemand demand) {
        return new CachedPod(
                pod.id(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                demand,
                pod.rules(),
                pod.stage());
    }

    public static CachedPod withRequests(CachedPod pod, long cpuMillis, long memoryBytes) {
        var requests = new ComputeResourceAmounts(cpuMillis, memoryBytes, 0, Map.of());
        return demand(
                pod, new PodResourceDemand(requests, cpuMillis, memoryBytes, List.of(), List.of()));
    }

    public static CachedPod rules(CachedPod pod, SchedulingConstraints rules) {
        return new CachedPod(
                pod.id(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                rules,
                pod.stage());
    }

    public static CachedPod stage(CachedPod pod, PodSchedulingState stage) {
        return new CachedPod(
                pod.id(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                stage);
    }

    public static CachedPod gated(CachedPod pod, String... gates) {
        return stage(pod, new PodSchedulingState(null, false, false, List.of(gates), null, 1));
    }

    public static CachedPod withSchedulerName(CachedPod pod, String schedulerName) {
        return new CachedPod(
                pod.id(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                schedulerName,
                pod.demand(),
                pod.rules(),
                pod.stage());
    }
}
