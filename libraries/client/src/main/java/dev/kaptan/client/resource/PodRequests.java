package dev.kaptan.client.resource;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.resource.PodResourceSum;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Computes a Pod's effective requests (KEP-753): the Pod overhead plus the higher of two sums. One
 * covers all containers and sidecars. The other covers the most demanding init container and the
 * sidecars that start before it.
 */
public final class PodRequests {

    private static final long ASSUMED_CPU_MILLIS = 100;
    private static final long ASSUMED_MEMORY_BYTES = 200L << 20;

    private PodRequests() {}

    public static ComputeResourceAmounts of(Pod pod) {
        return effective(pod.getSpec());
    }

    public static ComputeResourceAmounts effective(PodSpec spec) {
        return total(spec, PodRequests::ofContainer);
    }

    /**
     * Like {@link #effective}, but assumes default CPU and memory requests for containers that
     * declare none.
     */
    public static ComputeResourceAmounts nonZero(PodSpec spec) {
        return total(spec, PodRequests::nonZeroOfContainer);
    }

    private static ComputeResourceAmounts total(
            PodSpec spec, Function<Container, ComputeResourceAmounts> need) {
        var sum =
                new PodResourceSum<>(
                        ComputeResourceAmounts.NONE,
                        ComputeResourceAmounts::plus,
                        ComputeResourceAmounts::max);
        for (Container init : spec.getInitContainers()) {
            sum.addInitContainer(need.apply(init), init.getRestartPolicy());
        }
        spec.getContainers().forEach(container -> sum.addContainer(need.apply(container)));
        ComputeResourceAmounts larger = withPodLevel(sum.total(), spec);
        return larger.plus(ResourceLists.resources(spec.getOverhead()));
    }

    /** Replaces the summed container requests with the Pod-level requests, if set (KEP-2837). */
    private static ComputeResourceAmounts withPodLevel(
            ComputeResourceAmounts summed, PodSpec spec) {
        if (spec.getResources() == null) {
            return summed;
        }
        Map<String, Quantity> stated =
                requestsOrLimits(
                        spec.getResources().getRequests(), spec.getResources().getLimits());
        ComputeResourceAmounts podLevel = ResourceLists.resources(stated);
        return new ComputeResourceAmounts(
                stated.containsKey("cpu") ? podLevel.cpuMillis() : summed.cpuMillis(),
                stated.containsKey("memory") ? podLevel.memoryBytes() : summed.memoryBytes(),
                summed.ephemeralBytes(),
                summed.extended());
    }

    /** Returns the container's requests. A missing request defaults to the limit. */
    public static ComputeResourceAmounts ofContainer(Container container) {
        return ResourceLists.resources(declaredBy(container));
    }

    private static ComputeResourceAmounts nonZeroOfContainer(Container container) {
        Map<String, Quantity> stated = declaredBy(container);
        ComputeResourceAmounts requested = ResourceLists.resources(stated);
        return new ComputeResourceAmounts(
                stated.containsKey("cpu") ? requested.cpuMillis() : ASSUMED_CPU_MILLIS,
                stated.containsKey("memory") ? requested.memoryBytes() : ASSUMED_MEMORY_BYTES,
                requested.ephemeralBytes(),
                requested.extended());
    }

    private static Map<String, Quantity> declaredBy(Container container) {
        var resources = container.getResources();
        return resources == null
                ? Map.of()
                : requestsOrLimits(resources.getRequests(), resources.getLimits());
    }

    private static Map<String, Quantity> requestsOrLimits(
            @Nullable Map<String, Quantity> requests, @Nullable Map<String, Quantity> limits) {
        var stated = new HashMap<String, Quantity>();
        if (limits != null) {
            stated.putAll(limits);
        }
        if (requests != null) {
            stated.putAll(requests);
        }
        return stated;
    }
}
