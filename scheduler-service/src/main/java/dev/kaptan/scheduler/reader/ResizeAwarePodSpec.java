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
 * What a Pod takes of its node while its size changes (KEP-1287): of what it asks for, what it was
 * given and what it has, the largest; not what it asks for if the node can never give it.
 */
final class ResizeAwarePodSpec {
    private static final List<String> RESIZED = List.of("cpu", "memory");

    private ResizeAwarePodSpec() {}

    /** The Pod's own specification unless its size is about to change. */
    static PodSpec of(Pod pod) {
        if (pod.getStatus() == null || settled(pod)) {
            return pod.getSpec();
        }
        boolean neverGiven = isInfeasible(pod);
        var copy = new PodSpecBuilder(pod.getSpec()).build();
        copy.setContainers(sized(pod, copy.getContainers(), neverGiven));
        copy.setInitContainers(sized(pod, copy.getInitContainers(), neverGiven));
        return copy;
    }

    private static boolean settled(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream())
                .allMatch(container -> settled(container, status(pod, container)));
    }

    private static boolean settled(Container container, @Nullable ContainerStatus status) {
        if (status == null || status.getResources() == null) {
            return true;
        }
        var asked = requests(container);
        var given = status.getAllocatedResources();
        var has = requests(status);
        return RESIZED.stream()
                .allMatch(name ->
                        same(asked.get(name), has.get(name))
                                && (given == null || same(asked.get(name), given.get(name))));
    }

    /** By their texts: nearly always the same, and cheap to compare. */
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

    private static List<Container> sized(Pod pod, List<Container> containers, boolean neverGiven) {
        return containers.stream()
                .map(container -> sized(container, status(pod, container), neverGiven))
                .toList();
    }

    private static Container sized(
            Container container, @Nullable ContainerStatus status, boolean neverGiven) {
        if (status == null || status.getResources() == null) {
            return container;
        }
        var requests = new HashMap<>(requests(container));
        if (neverGiven) {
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
                requests.merge(name, other, ResizeAwarePodSpec::larger);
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
