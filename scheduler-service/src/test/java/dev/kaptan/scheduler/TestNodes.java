package dev.kaptan.scheduler;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.Taint;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeDescription.Readiness;

import java.util.List;
import java.util.Map;

/** Node fixtures. By default a Node is ready and has 4 cores, 8 GiB and capacity for 110 Pods. */
public final class TestNodes {

    private static final ComputeResourceAmounts ALLOCATABLE =
            new ComputeResourceAmounts(4000, 8L << 30, 0, Map.of());

    private TestNodes() {}

    public static NodeDescription node(String name) {
        return node(name, Map.of(), ALLOCATABLE, Readiness.READY);
    }

    public static NodeDescription labelled(String name, Map<String, String> labels) {
        return node(name, labels, ALLOCATABLE, Readiness.READY);
    }

    public static NodeDescription withCpuAndMemory(String name, long cpuMillis, long memoryBytes) {
        var capacity = new ComputeResourceAmounts(cpuMillis, memoryBytes, 0, Map.of());
        return node(name, Map.of(), capacity, Readiness.READY);
    }

    public static NodeDescription withReadiness(String name, Readiness readiness) {
        return node(name, Map.of(), ALLOCATABLE, readiness);
    }

    public static NodeDescription tainted(String name, Taint... taints) {
        return new NodeDescription(
                name,
                Map.of(),
                List.of(taints),
                false,
                Readiness.READY,
                ALLOCATABLE,
                110,
                Map.of());
    }

    public static NodeDescription cordoned(String name) {
        return new NodeDescription(
                name, Map.of(), List.of(), true, Readiness.READY, ALLOCATABLE, 110, Map.of());
    }

    public static NodeDescription withImages(String name, Map<String, Long> images) {
        return new NodeDescription(
                name, Map.of(), List.of(), false, Readiness.READY, ALLOCATABLE, 110, images);
    }

    public static NodeDescription withAllocatable(
            String name, ComputeResourceAmounts capacity, int maxPods) {
        return new NodeDescription(
                name, Map.of(), List.of(), false, Readiness.READY, capacity, maxPods, Map.of());
    }

    private static NodeDescription node(
            String name,
            Map<String, String> labels,
            ComputeResourceAmounts capacity,
            Readiness readiness) {
        return new NodeDescription(
                name, labels, List.of(), false, readiness, capacity, 110, Map.of());
    }
}
