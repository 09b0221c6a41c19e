package dev.kaptan.agent.worker;

import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.agent.container.CgroupResourceCalculator;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodSnapshot;
import dev.kaptan.agent.plan.ResizeState;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.HashMap;
import java.util.Map;

/** Resizes running Pods in place and records the events (KEP-1287). */
public final class PodResizer {
    private final AllocationManager allocations;
    private final PodCgroups cgroups;
    private final ContainerRuntime runtime;
    private final PodEventSink events;
    private final long nodeMemory;

    /**
     * Creates the resizer.
     *
     * @param nodeMemory the node's memory in bytes
     */
    public PodResizer(
            AllocationManager allocations,
            PodCgroups cgroups,
            ContainerRuntime runtime,
            PodEventSink events,
            long nodeMemory) {
        this.allocations = allocations;
        this.cgroups = cgroups;
        this.runtime = runtime;
        this.events = events;
        this.nodeMemory = nodeMemory;
    }

    /**
     * Tries to allocate the requested resources and records resize events. Returns the Pod with its
     * allocated resources.
     */
    Pod allocate(Pod pod, ObservedPod observed, PodWorkerState workerState) {
        var response = allocations.allocate(pod, observed);
        if (response.accepted()) {
            workerState.resizeFailed(null);
            workerState.resizeInProgress(true);
            events.normal(pod, null, "ResizeStarted", ResizeEventMessage.of("started", pod, null));
        }
        var reason = response.reason();
        if (reason != null
                && workerState.isNewlyRejected(reason + pod.getMetadata().getGeneration())) {
            events.warning(
                    pod,
                    null,
                    "Resize" + reason,
                    ResizeEventMessage.of(reason, pod, response.message()));
        }
        if (reason == null) {
            workerState.isNewlyRejected("");
        }

        var sizes = sizes(observed);
        var enforced = syncCgroup(response.pod(), observed, sizes, workerState);
        workerState.resizing(
                new ResizeState(
                        sizes,
                        enforced.resources(),
                        reason,
                        response.message(),
                        workerState.resizing().error()));
        workerState.setCgroupFailed(enforced.error() != null);
        return response.pod();
    }

    /** Raises the Pod's limits before those of its containers, and lowers them afterwards. */
    private PodCgroups.Enforcement syncCgroup(
            Pod pod,
            ObservedPod observed,
            Map<String, ResizableResources> sizes,
            PodWorkerState workerState) {
        var enforced =
                cgroups.sync(
                        pod,
                        observed.latestSandbox(),
                        ResizeState.hasPendingContainers(pod, observed, sizes));
        var error = enforced.error();
        if (error != null && enforced.resources() != null) {
            reportError(pod, error, workerState);
        } else if (error != null && !workerState.cgroupFailed()) {
            events.warning(
                    pod,
                    null,
                    "FailedCreatePodContainer",
                    "the limits of the Pod as a whole are not enforced: " + error);
        }
        return enforced;
    }

    private void reportError(Pod pod, String error, PodWorkerState workerState) {
        if (workerState.resizeFailed(error)) {
            events.warning(pod, null, "ResizeError", ResizeEventMessage.of("error", pod, error));
        }
    }

    private HashMap<String, ResizableResources> sizes(ObservedPod observed) {
        var sizes = new HashMap<String, ResizableResources>();
        for (var container : observed.running()) {
            var size = allocations.size(container);
            if (size != null) {
                sizes.put(container.id(), size);
            }
        }
        return sizes;
    }

    /** Records an event when a resize has completed. */
    void reportCompletion(PodSnapshot view, PodWorkerState workerState) {
        boolean inProgress = ResizeState.isInProgress(view);
        if (workerState.resizeInProgress(inProgress) && !inProgress) {
            workerState.resizeFailed(null);
            events.normal(
                    view.pod(),
                    null,
                    "ResizeCompleted",
                    ResizeEventMessage.of("completed", view.pod(), null));
        }
    }

    /**
     * Applies the resources from the Pod spec to a running container.
     *
     * @throws ContainerRuntimeException if they cannot be applied now
     */
    void resize(Pod pod, Container container, PodWorkerState workerState) {
        var desired = PodContainer.named(pod, container.name());
        if (desired == null) {
            return;
        }
        var size = ResizableResources.of(desired);
        try {
            requireUsageBelowLimit(container, size);
            runtime.updateResources(
                    container.id(), CgroupResourceCalculator.of(pod, desired, nodeMemory));
        } catch (ContainerRuntimeException failure) {
            reportError(pod, String.valueOf(failure.getMessage()), workerState);
            throw failure;
        }
        allocations.recordApplied(container, size);
    }

    /** Rejects a memory limit decrease below the current usage, which would kill the container. */
    private void requireUsageBelowLimit(Container container, ResizableResources size) {
        long limit = size.memoryLimit();
        var now = allocations.size(container);
        boolean shrinks =
                limit > 0 && (now == null || now.memoryLimit() > limit || now.memoryLimit() < 0);
        var usage = shrinks ? runtime.usage(container.id()) : null;
        if (usage != null && usage.memoryWorkingSetBytes() >= limit) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.OTHER,
                    ("cannot decrease memory limits: attempting to set container \"%s\" memory"
                                    + " limit (%d) below current usage (%d)")
                            .formatted(container.name(), limit, usage.memoryWorkingSetBytes()));
        }
    }

    void forget(String uid) {
        allocations.forget(uid);
    }
}
