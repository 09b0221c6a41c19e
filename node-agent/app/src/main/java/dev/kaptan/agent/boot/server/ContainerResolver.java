package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.List;

/** Resolves the container that a request refers to. */
final class ContainerResolver {
    private final NodePodSource pods;
    private final RuntimePodCache view;
    private final Duration timeout;

    /**
     * @param timeout how long a request waits for the Pod and runtime caches to sync after startup
     */
    ContainerResolver(NodePodSource pods, RuntimePodCache view, Duration timeout) {
        this.pods = pods;
        this.view = view;
        this.timeout = timeout;
    }

    /** A container's spec from the API, together with its runtime state. */
    record ResolvedContainer(PodContainer spec, Container container) {}

    ResolvedContainer running(String namespace, String name, String container) {
        var pod = pod(namespace, name);
        var latest = view.of(pod.getMetadata().getUid()).latest(container);
        if (latest == null || !ObservedPod.isRunning(latest)) {
            throw PodOrContainerLookupException.notFound(
                    "container not found (\"%s\")".formatted(container));
        }
        return new ResolvedContainer(spec(pod, container), latest);
    }

    /** Returns the ID of a Pod's running sandbox. */
    String sandbox(String namespace, String name) {
        var sandbox = view.of(pod(namespace, name).getMetadata().getUid()).latestSandbox();
        if (sandbox == null || !sandbox.running()) {
            throw PodOrContainerLookupException.notFound(
                    "failed to find sandboxes for pod %s/%s".formatted(namespace, name));
        }
        return sandbox.id();
    }

    /**
     * Returns the container instance whose logs are requested.
     *
     * @param previous whether to select the instance in the status's {@code lastState}; during
     *     backoff, that is the one that just exited
     */
    ResolvedContainer forLogs(String namespace, String name, String container, boolean previous) {
        var pod = pod(namespace, name);
        var spec = spec(pod, container);
        var runs = view.of(pod.getMetadata().getUid()).instances(container);
        if (previous) {
            return new ResolvedContainer(spec, previousInstance(pod, container, runs));
        }
        if (runs.isEmpty()) {
            throw PodOrContainerLookupException.badRequest(
                    "container \"%s\" in pod \"%s\" is waiting to start: %s"
                            .formatted(container, name, waitingReason(pod, container)));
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

    private Pod pod(String namespace, String name) {
        awaitInitialSync();
        var pod = pods.pod(namespace, name);
        if (pod == null) {
            throw PodOrContainerLookupException.notFound(
                    "pod does not exist: %s/%s".formatted(namespace, name));
        }
        return pod;
    }

    private void awaitInitialSync() {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            if (!pods.awaitSync(timeout)
                    || !view.awaitFirstRelist(Duration.ofNanos(end - System.nanoTime()))) {
                throw PodOrContainerLookupException.unavailable(
                        "the node agent has just started and does not know its containers yet");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw PodOrContainerLookupException.unavailable("the node agent is stopping");
        }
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
