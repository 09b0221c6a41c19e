package dev.kaptan.agent.resize;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks the resources that this node has allocated to its Pods. Resizes are admitted one at a
 * time, so concurrent resizes cannot overcommit the node.
 */
public final class AllocationManager {
    private final AllocationCheckpoints checkpoints;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final Supplier<ComputeResourceAmounts> allocatable;
    private final Map<String, PodAllocation> known = new ConcurrentHashMap<>();
    private final ReentrantLock decisionLock = new ReentrantLock();

    /**
     * @param pods all Pods bound to the node
     * @param observed the runtime state of a Pod, by UID
     * @param allocatable the node's allocatable resources
     */
    public AllocationManager(
            AllocationCheckpoints checkpoints,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            Supplier<ComputeResourceAmounts> allocatable) {
        this.checkpoints = checkpoints;
        this.pods = pods;
        this.observed = observed;
        this.allocatable = allocatable;
    }

    /**
     * The result of a resize request.
     *
     * @param pod the Pod with its allocated resources
     * @param accepted whether this request changed the allocation
     * @param reason {@code Deferred} or {@code Infeasible} if the resize was rejected, otherwise
     *     null
     */
    public record ResizeResult(
            Pod pod, boolean accepted, @Nullable String reason, @Nullable String message) {

        static ResizeResult unchanged(Pod pod) {
            return new ResizeResult(pod, false, null, null);
        }
    }

    /** Allocates the resources that a Pod requests, if they fit. */
    public ResizeResult allocate(Pod pod, ObservedPod observed) {
        var before = withAllocatedResources(pod, observed);
        if (before == pod || PodAccessors.isDeleted(pod) || PodAccessors.isTerminal(pod)) {
            return ResizeResult.unchanged(before);
        }
        return exclusively(() -> decide(pod, before, observed));
    }

    private ResizeResult decide(Pod pod, Pod before, ObservedPod observed) {
        var admission =
                ResizeAdmissionResult.of(
                        PodRequests.of(pod),
                        PodRequests.of(before),
                        usedByOthers(pod, PodRequests.of(before)),
                        allocatable.get());
        return switch (admission) {
            case ResizeAdmissionResult.Accepted() -> {
                recordAllocation(pod, observed);
                yield new ResizeResult(pod, true, null, null);
            }
            case ResizeAdmissionResult.Rejected(var reason, var message) ->
                    new ResizeResult(before, false, reason, message);
        };
    }

    /** Returns the resources currently allocated to a Pod. */
    public ComputeResourceAmounts allocatedResources(Pod pod) {
        return PodRequests.of(withAllocatedResources(pod, observed.apply(PodAccessors.uid(pod))));
    }

    /**
     * Runs an admission or resize decision under the allocation lock. The decision must not call
     * the API server.
     */
    public <T> T exclusively(Supplier<T> decision) {
        decisionLock.lock();
        try {
            return decision.get();
        } finally {
            decisionLock.unlock();
        }
    }

    /** Returns the Pod with the resources in its spec replaced by the allocated ones. */
    private Pod withAllocatedResources(Pod pod, ObservedPod observed) {
        return new PodAllocation(allocatedSizes(pod, observed), Map.of()).applyTo(pod);
    }

    /**
     * Returns the allocated resources by container name. Omits containers that were never created,
     * which use the Pod spec.
     */
    private Map<String, ResizableResources> allocatedSizes(Pod pod, ObservedPod observed) {
        var allocated = new HashMap<String, ResizableResources>();
        for (var container : PodContainer.all(pod)) {
            var latest = observed.latest(container.name());
            var label = latest == null ? null : latest.labels().get(ContainerLabels.SIZE);
            if (label != null) {
                allocated.put(container.name(), ResizableResources.parse(label));
            }
        }
        allocated.putAll(allocation(PodAccessors.uid(pod)).allocated());
        return allocated;
    }

    private void recordAllocation(Pod pod, ObservedPod observed) {
        var uid = PodAccessors.uid(pod);
        var allocated = new HashMap<String, ResizableResources>();
        for (var container : PodContainer.all(pod)) {
            allocated.put(container.name(), ResizableResources.of(container));
        }
        var applied = new HashMap<>(allocation(uid).applied());
        applied.keySet()
                .removeIf(id -> observed.containers().stream().noneMatch(c -> c.id().equals(id)));
        store(uid, new PodAllocation(allocated, applied));
    }

    /** Includes the growth of those whose resizes come before this Pod's, and fit. */
    private ComputeResourceAmounts usedByOthers(Pod pod, ComputeResourceAmounts own) {
        var uid = PodAccessors.uid(pod);
        var used = own;
        var earlier = new ArrayList<Resize>();
        for (var other : pods.get()) {
            if (!PodAccessors.uid(other).equals(uid) && !PodAccessors.isTerminal(other)) {
                var allocated = allocatedResources(other);
                used = used.plus(allocated);
                if (ResizeOrder.FIRST.compare(other, pod) < 0 && !PodAccessors.isDeleted(other)) {
                    earlier.add(new Resize(other, allocated));
                }
            }
        }
        earlier.sort(Comparator.comparing(Resize::pod, ResizeOrder.FIRST));
        for (var resize : earlier) {
            used = with(resize, used);
        }
        return used.minus(own);
    }

    private record Resize(Pod pod, ComputeResourceAmounts allocated) {}

    private ComputeResourceAmounts with(Resize resize, ComputeResourceAmounts used) {
        var requested = PodRequests.of(resize.pod());
        var rest = used.minus(resize.allocated());
        return ResizeAdmissionResult.of(requested, resize.allocated(), rest, allocatable.get())
                        instanceof ResizeAdmissionResult.Accepted
                ? rest.plus(requested.max(resize.allocated()))
                : used;
    }

    /** Returns a container's current resources, or null if they were not recorded. */
    public @Nullable ResizableResources size(Container container) {
        var applied = allocation(container.pod().uid()).applied().get(container.id());
        var label = container.labels().get(ContainerLabels.SIZE);
        return applied != null || label == null ? applied : ResizableResources.parse(label);
    }

    /** Records that a running container was resized. */
    public void recordApplied(Container container, ResizableResources size) {
        var uid = container.pod().uid();
        store(uid, allocation(uid).withApplied(container.id(), size));
    }

    private PodAllocation allocation(String uid) {
        return known.computeIfAbsent(uid, checkpoints::read);
    }

    private void store(String uid, PodAllocation allocation) {
        checkpoints.write(uid, allocation);
        known.put(uid, allocation);
    }

    /**
     * Drops the in-memory allocation of a removed Pod. The checkpoint is deleted with the Pod's
     * directory.
     */
    public void forget(String uid) {
        known.remove(uid);
    }
}
