package dev.kaptan.scheduler.model;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import java.util.List;

/**
 * The resources, host ports and images that a Pod needs on its Node. The {@code scored} values
 * count containers without requests as 100m CPU and 200 MB, as upstream does, so that such Pods
 * still spread.
 */
public record PodResourceDemand(
        ComputeResourceAmounts requests,
        long scoredCpuMillis,
        long scoredMemoryBytes,
        List<HostPort> hostPorts,
        List<String> images) {

    public static final PodResourceDemand NONE =
            new PodResourceDemand(ComputeResourceAmounts.NONE, 0, 0, List.of(), List.of());

    public PodResourceDemand {
        hostPorts = List.copyOf(hostPorts);
        images = List.copyOf(images);
    }
}
