package dev.kaptan.agent.resize;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.Amounts;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.ContainerSize;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.agent.spec.PodRequests;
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
public final class Allocations {
    private final AllocationFiles files;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final Supplier<Amounts> allocatable;
    private final Map<String, Allocation> known = new ConcurrentHashMap<>();
    private final ReentrantLock deciding = new ReentrantLock();

    /**
     * @param pods all that are bound to the node
     * @param observed what the runtime has of a Pod, by its uid
     * @param allocatable what the node divides among them
     */
    public Allocations(
            AllocationFiles files,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            Supplier<Amounts> allocatable) {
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
    public record Answer(
            Pod pod, boolean accepted, @Nullable String reason, @Nullable String message) {

        static Answer unchanged(Pod pod) {
            return new Answer(pod, false, null, null);
        }
    }

    /** Gives a Pod the size that it asks for, if there is room. */
    public Answer settle(Pod pod, ObservedPod observed) {
        if (PodFacts.deleted(pod) || PodFacts.terminal(pod)) {
            return Answer.unchanged(pod);
        }
        var before = asGiven(pod, observed);
        if (before == pod) {
            return Answer.unchanged(pod);
        }
        return exclusively(() -> decide(pod, before, observed));
    }

    private Answer decide(Pod pod, Pod before, ObservedPod observed) {
        var admission =
                Admission.of(
                        PodRequests.of(pod),
                        PodRequests.of(before),
                        usedBeside(pod),
                        allocatable.get());
        return switch (admission) {
            case Admission.Accepted() -> {
                give(pod, observed);
                yield new Answer(pod, true, null, null);
            }
            case Admission.Refused(var reason, var message) ->
                    new Answer(before, false, reason, message);
        };
    }

    /** What a Pod may use now. */
    public Amounts amounts(Pod pod) {
        return PodRequests.of(asGiven(pod, observed.apply(PodFacts.uid(pod))));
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
        return new Allocation(given(pod, observed), Map.of()).in(pod);
    }

    /** Containers that were never created take whatever the Pod says when they are. */
    private Map<String, ContainerSize> given(Pod pod, ObservedPod observed) {
        var given = new HashMap<String, ContainerSize>();
        for (var container : PodContainer.all(pod)) {
            var latest = observed.latest(container.name());
            var label = latest == null ? null : latest.labels().get(ContainerLabels.SIZE);
            if (label != null && container.role() != PodContainer.Role.INIT) {
                given.put(container.name(), ContainerSize.parse(label));
            }
        }
        given.putAll(allocation(PodFacts.uid(pod)).given());
        return given;
    }

    private void give(Pod pod, ObservedPod observed) {
        var uid = PodFacts.uid(pod);
        var given = new HashMap<String, ContainerSize>();
        for (var container : PodContainer.all(pod)) {
            if (container.role() != PodContainer.Role.INIT) {
                given.put(container.name(), ContainerSize.of(container));
            }
        }
        var applied = new HashMap<>(allocation(uid).applied());
        applied.keySet()
                .removeIf(id -> observed.containers().stream().noneMatch(c -> c.id().equals(id)));
        remember(uid, new Allocation(given, applied));
    }

    private Amounts usedBeside(Pod pod) {
        var uid = PodFacts.uid(pod);
        return pods.get().stream()
                .filter(other -> !PodFacts.uid(other).equals(uid) && !PodFacts.terminal(other))
                .map(this::amounts)
                .reduce(Amounts.NONE, Amounts::plus);
    }

    /** What a container may use now; null if it was made before sizes were noted. */
    public @Nullable ContainerSize size(Container container) {
        var applied = allocation(container.pod().uid()).applied().get(container.id());
        var label = container.labels().get(ContainerLabels.SIZE);
        return applied != null || label == null ? applied : ContainerSize.parse(label);
    }

    /** A running container was given another size. */
    public void applied(Container container, ContainerSize size) {
        var uid = container.pod().uid();
        remember(uid, allocation(uid).withApplied(container.id(), size));
    }

    private Allocation allocation(String uid) {
        return known.computeIfAbsent(uid, files::read);
    }

    private void remember(String uid, Allocation allocation) {
        files.write(uid, allocation);
        known.put(uid, allocation);
    }

    /** The Pod has left the node, and its files with it. */
    public void forget(String uid) {
        known.remove(uid);
    }
}
