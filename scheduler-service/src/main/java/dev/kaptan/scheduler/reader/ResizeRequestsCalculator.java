package dev.kaptan.scheduler.reader;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Computes a Pod's requests during an in-place resize (KEP-1287): the maximum of the desired,
 * allocated and actual resources. The desired resources are ignored if the resize is infeasible.
 */
final class ResizeRequestsCalculator {
    private static final List<String> RESIZED = List.of("cpu", "memory");

    private ResizeRequestsCalculator() {}

    /** Returns the Pod spec with its effective requests, copied if a resize is pending. */
    static PodSpec of(Pod pod) {
        if (pod.getStatus() == null || isSettled(pod)) {
            return pod.getSpec();
        }
        boolean infeasible = isInfeasible(pod);
        var copy = new PodSpecBuilder(pod.getSpec()).build();
        copy.setContainers(sized(pod, copy.getContainers(), infeasible));
        copy.setInitContainers(sized(pod, copy.getInitContainers(), infeasible));
        return copy;
    }

    private static boolean isSettled(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream())
                .allMatch(container -> isSettled(container, status(pod, container)));
    }

    private static boolean isSettled(Container container, @Nullable ContainerStatus status) {
        if (status == null || status.getResources() == null) {
            return true;
        }
        var requested = requests(container);
        var given = status.getAllocatedResources();
        var has = requests(status);
        return RESIZED.stream()
                .allMatch(name ->
                        same(requested.get(name), has.get(name))
                                && (given == null || same(requested.get(name), given.get(name))));
    }

    /** Compares quantities as strings, which is cheap but treats 1 and 1000m as different. */
    private static boolean same(@Nullable Quantity one, @Nullable Quantity other) {
        return one == null || other == null
                ? one == other
                : one.toString().equals(other.toString());
    }

    private static boolean isInfeasible(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition ->
                        "PodResizePending".equals(condition.getType())
                                && "Infeasible".equals(condition.getReason()));
    }

    private static List<Container> sized(Pod pod, List<Container> containers, boolean infeasible) {
        return containers.stream()
                .map(container -> sized(container, status(pod, container), infeasible))
                .toList();
    }

    private static Container sized(
            Container container, @Nullable ContainerStatus status, boolean infeasible) {
        if (status == null || status.getResources() == null) {
            return container;
        }
        var requests = new HashMap<>(requests(container));
        if (infeasible) {
            requests.keySet().removeAll(RESIZED);
        }
        raise(requests, requests(status));
        raise(requests, status.getAllocatedResources());
        return new ContainerBuilder(container)
                .withResources(
                        new ResourceRequirementsBuilder(container.getResources())
                                .withRequests(requests)
                                .build())
                .build();
    }

    private static void raise(
            Map<String, Quantity> requests, @Nullable Map<String, Quantity> others) {
        for (var name : RESIZED) {
            var other = others == null ? null : others.get(name);
            if (other != null) {
                requests.merge(name, other, ResizeRequestsCalculator::larger);
            }
        }
    }

    private static Quantity larger(Quantity one, Quantity other) {
        return one.getNumericalAmount().compareTo(other.getNumericalAmount()) < 0 ? other : one;
    }

    private static Map<String, Quantity> requests(Container container) {
        var resources = container.getResources();
        return resources == null || resources.getRequests() == null
                ? Map.of()
                : resources.getRequests();
    }

    private static Map<String, Quantity> requests(ContainerStatus status) {
        var requests = status.getResources().getRequests();
        return requests == null ? Map.of() : requests;
    }

    private static @Nullable ContainerStatus status(Pod pod, Container container) {
        return Stream.concat(
                        pod.getStatus().getContainerStatuses().stream(),
                        pod.getStatus().getInitContainerStatuses().stream())
                .filter(status -> container.getName().equals(status.getName()))
                .findFirst()
                .orElse(null);
    }
}
