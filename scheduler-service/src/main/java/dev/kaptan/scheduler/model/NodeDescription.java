package dev.kaptan.scheduler.model;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.selector.Taint;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The fields of a Node that matter for scheduling.
 *
 * @param images the size in bytes of each image, under each of its names
 * @param maxPods the number of allocatable Pods
 */
public record NodeDescription(
        String name,
        Map<String, String> labels,
        List<Taint> taints,
        boolean unschedulable,
        Readiness readiness,
        ComputeResourceAmounts allocatable,
        int maxPods,
        Map<String, Long> images,
        Set<String> declaredFeatures) {

    /**
     * The status of a Node's Ready condition. A Node without the condition counts as ready, because
     * upstream does not taint it.
     */
    public enum Readiness {
        READY,
        NOT_READY,
        UNKNOWN
    }

    public NodeDescription {
        labels = Map.copyOf(labels);
        taints = List.copyOf(taints);
        images = Map.copyOf(images);
        declaredFeatures = Set.copyOf(declaredFeatures);
    }

    /** Describes a Node that declares no features. */
    public NodeDescription(
            String name,
            Map<String, String> labels,
            List<Taint> taints,
            boolean unschedulable,
            Readiness readiness,
            ComputeResourceAmounts allocatable,
            int maxPods,
            Map<String, Long> images) {
        this(
                name,
                labels,
                taints,
                unschedulable,
                readiness,
                allocatable,
                maxPods,
                images,
                Set.of());
    }

    public String zone() {
        return labels.getOrDefault("topology.kubernetes.io/zone", "");
    }
}
