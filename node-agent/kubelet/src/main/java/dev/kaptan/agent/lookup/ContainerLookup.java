package dev.kaptan.agent.lookup;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;

/**
 * Finds the containers of one Pod. Its methods throw {@link PodOrContainerLookupException}.
 *
 * @param observed the Pod's state in the container runtime
 */
public record ContainerLookup(Pod pod, ObservedPod observed) {

    /** A container's spec from the API, together with its runtime state. */
    public record ResolvedContainer(PodContainer spec, Container container) {}

    /** Returns the running instance of a container. */
    public ResolvedContainer running(String container) {
        var latest = observed.latest(container);
        if (latest == null || !ObservedPod.isRunning(latest)) {
            throw PodOrContainerLookupException.notFound(
                    "container not found (\"%s\")".formatted(container));
        }
        return new ResolvedContainer(spec(pod, container), latest);
    }

    /**
     * Returns the container instance whose logs are requested.
     *
     * @param previous whether to select the instance in the status's {@code lastState}; during
     *     backoff, that is the one that just exited
     */
    public ResolvedContainer forLogs(String container, boolean previous) {
        var spec = spec(pod, container);
        var runs = observed.instances(container);
        if (previous) {
            return new ResolvedContainer(spec, previousInstance(pod, container, runs));
        }
        if (runs.isEmpty()) {
            throw PodOrContainerLookupException.badRequest(
                    "container \"%s\" in pod \"%s\" is waiting to start: %s"
                            .formatted(
                                    container,
                                    pod.getMetadata().getName(),
                                    waitingReason(pod, container)));
        }
        return new ResolvedContainer(spec, runs.getFirst());
    }

    private static Container previousInstance(Pod pod, String container, List<Container> runs) {
        var id =
                PodAccessors.status(pod, container)
                        .map(ContainerStatus::getLastState)
                        .map(ContainerState::getTerminated)
                        .map(ContainerStateTerminated::getContainerID)
                        .orElse("");
        return runs.stream()
                .filter(run -> id.endsWith("://" + run.id()))
                .findFirst()
                .orElseThrow(() ->
                        PodOrContainerLookupException.badRequest(
                                "previous terminated container \"%s\" in pod \"%s\" not found"
                                        .formatted(container, pod.getMetadata().getName())));
    }

    private static PodContainer spec(Pod pod, String container) {
        var spec = PodContainer.named(pod, container);
        if (spec == null) {
            throw PodOrContainerLookupException.badRequest(
                    "container %s is not valid for pod %s"
                            .formatted(container, pod.getMetadata().getName()));
        }
        return spec;
    }

    private static String waitingReason(Pod pod, String container) {
        var reason =
                PodAccessors.status(pod, container)
                        .map(ContainerStatus::getState)
                        .map(ContainerState::getWaiting)
                        .map(ContainerStateWaiting::getReason)
                        .orElse("ContainerCreating");
        return switch (reason) {
            case "ErrImagePull" -> "image can't be pulled";
            case "ImagePullBackOff" -> "trying and failing to pull image";
            default -> reason;
        };
    }
}
