package dev.kaptan.agent.resize;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodRequests;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.agent.spec.ResourceAmounts;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The sizes that this node gave its Pods. One Pod at a time may ask for more, so that two never get
 * the same room.
 */
public final class AllocationManager {
    private final AllocationCheckpoints files;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final Supplier<ResourceAmounts> allocatable;
    private final Map<String, PodAllocation> known = new ConcurrentHashMap<>();
    private final ReentrantLock deciding = new ReentrantLock();

    /**
     * @param pods all that are bound to the node
     * @param observed what the runtime has of a Pod, by its uid
     * @param allocatable what the node divides among them
     */
    public AllocationManager(
            AllocationCheckpoints files,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            Supplier<ResourceAmounts> allocatable) {
        this.files = files;
        this.pods = pods;
        this.observed = observed;
        this.allocatable = allocatable;
    }

    /**
     * What became of the size that a Pod asks for.
     *
     * @param pod with the size that it was given
     * @param accepted whether it was given another one just now
     * @param reason why it was not: {@code Deferred} or {@code Infeasible}
     */
    public record ResizeResult(
            Pod pod, boolean accepted, @Nullable String reason, @Nullable String message) {

        static ResizeResult unchanged(Pod pod) {
            return new ResizeResult(pod, false, null, null);
        }
    }

    /** Gives a Pod the size that it asks for, if there is room. */
    public ResizeResult settle(Pod pod, ObservedPod observed) {
        if (PodAccessors.deleted(pod) || PodAccessors.terminal(pod)) {
            return ResizeResult.unchanged(pod);
        }
        var before = asGiven(pod, observed);
        if (before == pod) {
            return ResizeResult.unchanged(pod);
        }
        return exclusively(() -> decide(pod, before, observed));
    }

    private ResizeResult decide(Pod pod, Pod before, ObservedPod observed) {
        var admission =
                ResizeAdmission.of(
                        PodRequests.of(pod),
                        PodRequests.of(before),
                        usedBeside(pod),
                        allocatable.get());
        return switch (admission) {
            case ResizeAdmission.Accepted() -> {
                give(pod, observed);
                yield new ResizeResult(pod, true, null, null);
            }
            case ResizeAdmission.Rejected(var reason, var message) ->
                    new ResizeResult(before, false, reason, message);
        };
    }

    /** What a Pod may use now. */
    public ResourceAmounts amounts(Pod pod) {
        return PodRequests.of(asGiven(pod, observed.apply(PodAccessors.uid(pod))));
    }

    /** Decides about room on the node while nobody else does; never blocks on the API. */
    public <T> T exclusively(Supplier<T> decision) {
        deciding.lock();
        try {
            return decision.get();
        } finally {
            deciding.unlock();
        }
    }

    /** The Pod with the size that it was given. */
    private Pod asGiven(Pod pod, ObservedPod observed) {
        return new PodAllocation(given(pod, observed), Map.of()).in(pod);
    }

    /** Containers that were never created take whatever the Pod says when they are. */
    private Map<String, ResizableResources> given(Pod pod, ObservedPod observed) {
        var given = new HashMap<String, ResizableResources>();
        for (var container : PodContainer.all(pod)) {
            var latest = observed.latest(container.name());
            var label = latest == null ? null : latest.labels().get(ContainerLabels.SIZE);
            if (label != null && container.role() != PodContainer.ContainerRole.INIT) {
                given.put(container.name(), ResizableResources.parse(label));
            }
        }
        given.putAll(allocation(PodAccessors.uid(pod)).given());
        return given;
    }

    private void give(Pod pod, ObservedPod observed) {
        var uid = PodAccessors.uid(pod);
        var given = new HashMap<String, ResizableResources>();
        for (var container : PodContainer.all(pod)) {
            if (container.role() != PodContainer.ContainerRole.INIT) {
                given.put(container.name(), ResizableResources.of(container));
            }
        }
        var applied = new HashMap<>(allocation(uid).applied());
        applied.keySet()
                .removeIf(id -> observed.containers().stream().noneMatch(c -> c.id().equals(id)));
        remember(uid, new PodAllocation(given, applied));
    }

    private ResourceAmounts usedBeside(Pod pod) {
        var uid = PodAccessors.uid(pod);
        return pods.get().stream()
                .filter(other -> !PodAccessors.uid(other).equals(uid) && !PodAccessors.terminal(other))
                .map(this::amounts)
                .reduce(ResourceAmounts.NONE, ResourceAmounts::plus);
    }

    /** What a container may use now; null if it was made before sizes were noted. */
    public @Nullable ResizableResources size(Container container) {
        var applied = allocation(container.pod().uid()).applied().get(container.id());
        var label = container.labels().get(ContainerLabels.SIZE);
        return applied != null || label == null ? applied : ResizableResources.parse(label);
    }

    /** A running container was given another size. */
    public void applied(Container container, ResizableResources size) {
        var uid = container.pod().uid();
        remember(uid, allocation(uid).withApplied(container.id(), size));
    }

    private PodAllocation allocation(String uid) {
        return known.computeIfAbsent(uid, files::read);
    }

    private void remember(String uid, PodAllocation allocation) {
        files.write(uid, allocation);
        known.put(uid, allocation);
    }

    /** The Pod has left the node, and its files with it. */
    public void forget(String uid) {
        known.remove(uid);
    }
}
