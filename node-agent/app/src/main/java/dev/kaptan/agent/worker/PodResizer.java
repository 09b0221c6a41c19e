package dev.kaptan.agent.worker;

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

/** Changes the size of running Pods, and tells users about it (KEP-1287). */
public final class PodResizer {
    private final AllocationManager allocations;
    private final ContainerRuntime runtime;
    private final PodEvents events;
    private final long nodeMemory;

    /**
     * @param nodeMemory bytes of memory that the node has
     */
    public PodResizer(
            AllocationManager allocations, ContainerRuntime runtime, PodEvents events, long nodeMemory) {
        this.allocations = allocations;
        this.runtime = runtime;
        this.events = events;
        this.nodeMemory = nodeMemory;
    }

    /** The Pod with the size that the node gives it, which may not be the one it asks for. */
    Pod settle(Pod pod, ObservedPod observed, PodWorkerState memory) {
        var answer = allocations.settle(pod, observed);
        if (answer.accepted()) {
            memory.resizeFailed(null);
            memory.resizeUnderWay(true);
            events.normal(pod, null, "ResizeStarted", ResizeEventMessage.of("started", pod, null));
        }
        var reason = answer.reason();
        if (reason != null && memory.newlyRefused(reason + pod.getMetadata().getGeneration())) {
            events.warning(
                    pod, null, "Resize" + reason, ResizeEventMessage.of(reason, pod, answer.message()));
        }
        if (reason == null) {
            memory.newlyRefused("");
        }
        memory.resizing(
                new ResizeState(sizes(observed), reason, answer.message(), memory.resizing().error()));
        return answer.pod();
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

    /** Tells of a resize that has come to its end. */
    void conclude(PodSnapshot view, PodWorkerState memory) {
        boolean underWay = ResizeState.underWay(view);
        if (memory.resizeUnderWay(underWay) && !underWay) {
            memory.resizeFailed(null);
            events.normal(
                    view.pod(),
                    null,
                    "ResizeCompleted",
                    ResizeEventMessage.of("completed", view.pod(), null));
        }
    }

    /**
     * Gives a running container the size that the Pod says.
     * @throws ContainerRuntimeException if it cannot have it now
     */
    void resize(Pod pod, Container container, PodWorkerState memory) {
        var wanted = PodContainer.named(pod, container.name());
        if (wanted == null) {
            return;
        }
        var size = ResizableResources.of(wanted);
        try {
            requireRoomInside(container, size);
            runtime.updateResources(container.id(), CgroupResourceCalculator.of(pod, wanted, nodeMemory));
        } catch (ContainerRuntimeException failure) {
            var words = String.valueOf(failure.getMessage());
            if (memory.resizeFailed(words)) {
                events.warning(pod, null, "ResizeError", ResizeEventMessage.of("error", pod, words));
            }
            throw failure;
        }
        allocations.applied(container, size);
    }

    /** A limit below what is used would end the container where it should go on. */
    private void requireRoomInside(Container container, ResizableResources size) {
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
