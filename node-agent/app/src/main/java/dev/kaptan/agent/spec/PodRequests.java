package dev.kaptan.agent.spec;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/**
 * Computes a Pod's effective requests: the larger of the sum of its containers and sidecars, and of
 * each init container plus the sidecars before it, plus the Pod overhead (KEP-753).
 */
public final class PodRequests {

    private PodRequests() {}

    public static ResourceAmounts of(Pod pod) {
        var spec = pod.getSpec();
        var sidecars = ResourceAmounts.NONE;
        var starting = ResourceAmounts.NONE;
        for (var init : PodContainer.initContainers(pod)) {
            var own = of(init);
            if (init.role() == PodContainer.ContainerRole.SIDECAR) {
                sidecars = sidecars.plus(own);
                starting = starting.max(sidecars);
            } else {
                starting = starting.max(sidecars.plus(own));
            }
        }
        var running = sidecars;
        for (var main : PodContainer.mainContainers(pod)) {
            running = running.plus(of(main));
        }
        var overhead =
                spec.getOverhead() == null
                        ? ResourceAmounts.NONE
                        : ResourceAmounts.of(spec.getOverhead());
        return withPodLevelRequests(running.max(starting), spec.getResources()).plus(overhead);
    }

    /** A container without a request defaults to its limit. */
    public static ResourceAmounts of(PodContainer container) {
        return ResourceAmounts.of(stated(container.spec().getResources()));
    }

    /** Pod-level requests replace the sums of the containers (KEP-2837). */
    private static ResourceAmounts withPodLevelRequests(
            ResourceAmounts summed, @Nullable ResourceRequirements ofPod) {
        var stated = stated(ofPod);
        var whole = ResourceAmounts.of(stated);
        return new ResourceAmounts(
                stated.containsKey("cpu") ? whole.cpuMillis() : summed.cpuMillis(),
                stated.containsKey("memory") ? whole.memoryBytes() : summed.memoryBytes(),
                summed.diskBytes(),
                summed.others());
    }

    private static Map<String, Quantity> stated(@Nullable ResourceRequirements resources) {
        var stated = new HashMap<String, Quantity>();
        if (resources != null && resources.getLimits() != null) {
            stated.putAll(resources.getLimits());
        }
        if (resources != null && resources.getRequests() != null) {
            stated.putAll(resources.getRequests());
        }
        return stated;
    }
}
