package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Computes the resource requests of Pods, against which utilization is measured. */
final class PodRequestsCalculator {

    private PodRequestsCalculator() {}

    /**
     * Returns each Pod's request for the resource in milli-units, by Pod name.
     *
     * @param container the only container to count; null for the whole Pod
     * @throws MetricException if a container has no request
     */
    static Map<String, Long> of(List<Pod> pods, String resource, @Nullable String container)
            throws MetricException {
        var requests = new HashMap<String, Long>();
        for (var pod : pods) {
            long sum = 0;
            for (var each : running(pod).toList()) {
                if (container == null || container.equals(each.getName())) {
                    sum += of(pod, each, resource);
                }
            }
            requests.put(pod.getMetadata().getName(), sum);
        }
        return requests;
    }

    private static Stream<Container> running(Pod pod) {
        return Stream.concat(
                pod.getSpec().getContainers().stream(),
                pod.getSpec().getInitContainers().stream()
                        .filter(each -> "Always".equals(each.getRestartPolicy())));
    }

    private static long of(Pod pod, Container container, String resource) throws MetricException {
        var resources = container.getResources();
        Map<String, Quantity> requests = resources == null ? null : resources.getRequests();
        var request = requests == null ? null : requests.get(resource);
        if (request == null) {
            throw new MetricException(
                    "missing request for %s in container %s of Pod %s"
                            .formatted(resource, container.getName(), pod.getMetadata().getName()));
        }
        return MilliQuantities.milli(request);
    }
}
