package dev.kaptan.scheduler;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.PodResourceDemand;
import dev.kaptan.scheduler.model.PodSchedulingState;
import dev.kaptan.scheduler.model.SchedulingConstraints;

import java.util.List;
import java.util.Map;

/** Pod fixtures. Each method changes one property of a Pod that has no requests. */
public final class TestPods {

    private TestPods() {}

    public static PodInfo pod(String name) {
        return new PodInfo(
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

    public static PodInfo priority(PodInfo pod, int priority) {
        return new PodInfo(
                pod.name(),
                pod.labels(),
                pod.owner(),
                priority,
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    public static PodInfo labels(PodInfo pod, Map<String, String> labels) {
        return new PodInfo(
                pod.name(),
                labels,
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    public static PodInfo owner(PodInfo pod, String owner) {
        return new PodInfo(
                pod.name(),
                pod.labels(),
                owner,
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                pod.stage());
    }

    public static PodInfo demand(PodInfo pod, PodResourceDemand demand) {
        return new PodInfo(
                pod.name(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                demand,
                pod.rules(),
                pod.stage());
    }

    public static PodInfo withRequests(PodInfo pod, long cpuMillis, long memoryBytes) {
        var requests = new ComputeResourceAmounts(cpuMillis, memoryBytes, 0, Map.of());
        return demand(
                pod, new PodResourceDemand(requests, cpuMillis, memoryBytes, List.of(), List.of()));
    }

    public static PodInfo rules(PodInfo pod, SchedulingConstraints rules) {
        return new PodInfo(
                pod.name(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                rules,
                pod.stage());
    }

    public static PodInfo stage(PodInfo pod, PodSchedulingState stage) {
        return new PodInfo(
                pod.name(),
                pod.labels(),
                pod.owner(),
                pod.priority(),
                pod.mayPreempt(),
                pod.schedulerName(),
                pod.demand(),
                pod.rules(),
                stage);
    }

    public static PodInfo gated(PodInfo pod, String... gates) {
        return stage(pod, new PodSchedulingState(null, false, false, List.of(gates), null, 1));
    }

    public static PodInfo withSchedulerName(PodInfo pod, String schedulerName) {
        return new PodInfo(
                pod.name(),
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
