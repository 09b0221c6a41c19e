package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.PodAdmitResult.Admitted;
import dev.kaptan.agent.admission.PodAdmitResult.Deferred;
import dev.kaptan.agent.admission.PodAdmitResult.Rejected;
import dev.kaptan.agent.admission.PredicateFailure.InsufficientResource;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.ResourceAmounts;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The Pods that the node has let in. One at a time is judged, so that two never get the same room.
 * Whoever was let in once is never judged again, by an agent that restarts neither: containers that
 * ran, or a start time that an agent wrote, tell it.
 */
public final class PredicateAdmitHandler {
    private static final String PREEMPTING = "Preempting";

    private final NodeSource node;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final AllocationManager allocations;
    private final BiConsumer<Pod, PodEviction> evict;
    private final Set<String> admitted = ConcurrentHashMap.newKeySet();

    /** Pods that must have ended before a critical one begins, by its uid. */
    private final Map<String, Set<String>> awaited = new ConcurrentHashMap<>();

    /** The object of the node that the agent runs on. */
    public interface NodeSource {
        /** As it was last watched, which may be a moment behind; null before it was seen. */
        @Nullable Node known();

        /** As the API has it now; null if it has none. */
        @Nullable Node current();
    }

    /**
     * @param pods all that are bound to the node
     * @param observed what the runtime has of a Pod, by its uid
     * @param evict has a Pod leave for a critical one
     */
    public PredicateAdmitHandler(
            NodeSource node,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            AllocationManager allocations,
            BiConsumer<Pod, PodEviction> evict) {
        this.node = node;
        this.pods = pods;
        this.observed = observed;
        this.allocations = allocations;
        this.evict = evict;
    }

    /** Whether the node has to decide about the Pod still. */
    public boolean isNew(Pod pod) {
        var uid = PodAccessors.uid(pod);
        return !admitted.contains(uid)
                && PodAccessors.startTime(pod) == null
                && observed.apply(uid).isEmpty();
    }

    /** Lets a new Pod in, or tells why not; for one that is in whether it may begin. */
    public PodAdmitResult ask(Pod pod) {
        if (!isNew(pod)) {
            return roomIsMade(PodAccessors.uid(pod)) ? new Admitted() : new Deferred();
        }
        var known = node.known();
        if (known == null || !isSized(known)) {
            return new Deferred();
        }
        var answer = judge(pod, known);
        if (!(answer instanceof Rejected)) {
            return answer;
        }
        // Labels, taints and resources may have changed since the node was last watched.
        var current = node.current();
        return current != null && isSized(current) ? judge(pod, current) : new Deferred();
    }

    /** While its engine does not answer a node says that it has nothing. */
    private static boolean isSized(Node node) {
        return node.getStatus() != null
                && node.getStatus().getAllocatable() != null
                && ResourceAmounts.of(node.getStatus().getAllocatable()).cpuMillis() > 0;
    }

    private boolean roomIsMade(String uid) {
        var victims = awaited.get(uid);
        if (victims == null) {
            return true;
        }
        if (victims.stream().anyMatch(victim -> !observed.apply(victim).running().isEmpty())) {
            return false;
        }
        awaited.remove(uid);
        return true;
    }

    private PodAdmitResult judge(Pod pod, Node on) {
        return allocations.exclusively(() -> {
            var others = others(pod);
            var obstacles = AdmissionPredicates.of(pod, on, others);
            if (obstacles.isEmpty()) {
                admitted.add(PodAccessors.uid(pod));
                return new Admitted();
            }
            if (PodAccessors.critical(pod)) {
                return makeRoom(pod, others, obstacles);
            }
            var first = obstacles.getFirst();
            return new Rejected(first.reason(), first.message());
        });
    }

    private List<AdmittedPod> others(Pod pod) {
        var uid = PodAccessors.uid(pod);
        return pods.get().stream()
                .filter(other -> !PodAccessors.uid(other).equals(uid) && !PodAccessors.terminal(other))
                .filter(other -> !isNew(other))
                .map(other -> new AdmittedPod(other, allocations.amounts(other)))
                .toList();
    }

    /** A critical Pod never fails for want of room (upstream's CriticalPodAdmissionHandler). */
    private PodAdmitResult makeRoom(Pod pod, List<AdmittedPod> others, List<PredicateFailure> obstacles) {
        var shortages = new ArrayList<InsufficientResource>();
        for (var obstacle : obstacles) {
            if (!(obstacle instanceof InsufficientResource shortage)) {
                return new Rejected(obstacle.reason(), obstacle.message());
            }
            shortages.add(shortage);
        }
        var victims = PreemptionVictims.of(pod, others, shortages);
        if (victims == null) {
            return new Rejected("UnexpectedAdmissionError", unexpected(shortages));
        }
        victims.forEach(victim -> leave(victim.pod()));
        awaited.put(
                PodAccessors.uid(pod),
                victims.stream()
                        .map(victim -> PodAccessors.uid(victim.pod()))
                        .collect(Collectors.toSet()));
        admitted.add(PodAccessors.uid(pod));
        return new Deferred();
    }

    private void leave(Pod victim) {
        evict.accept(
                victim,
                new PodEviction(
                        PREEMPTING,
                        PodAccessors.grace(victim),
                        "Preempted in order to admit critical pod",
                        true));
    }

    private static String unexpected(List<InsufficientResource> shortages) {
        var missing =
                shortages.stream()
                        .map(each ->
                                "(res: %s, q: %d), ".formatted(each.resource(), each.missing()))
                        .collect(Collectors.joining());
        return "Unexpected error while attempting to recover from admission failure: preemption:"
                + " error finding a set of pods to preempt: no set of running pods found to reclaim"
                + " resources: ["
                + missing
                + "]";
    }

    /** The Pod has left the node. */
    public void forget(String uid) {
        admitted.remove(uid);
        awaited.remove(uid);
    }
}
