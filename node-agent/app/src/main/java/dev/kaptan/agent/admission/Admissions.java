package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.Admission.Admitted;
import dev.kaptan.agent.admission.Admission.Later;
import dev.kaptan.agent.admission.Admission.Refused;
import dev.kaptan.agent.admission.Obstacle.Shortage;
import dev.kaptan.agent.plan.Eviction;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.resize.Allocations;
import dev.kaptan.agent.spec.Amounts;
import dev.kaptan.agent.spec.PodFacts;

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
public final class Admissions {
    private static final String PREEMPTING = "Preempting";

    private final OwnNode node;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final Allocations allocations;
    private final BiConsumer<Pod, Eviction> evict;
    private final Set<String> admitted = ConcurrentHashMap.newKeySet();

    /** Pods that must have ended before a critical one begins, by its uid. */
    private final Map<String, Set<String>> awaited = new ConcurrentHashMap<>();

    /** The object of the node that the agent runs on. */
    public interface OwnNode {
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
    public Admissions(
            OwnNode node,
            Supplier<? extends Collection<Pod>> pods,
            Function<String, ObservedPod> observed,
            Allocations allocations,
            BiConsumer<Pod, Eviction> evict) {
        this.node = node;
        this.pods = pods;
        this.observed = observed;
        this.allocations = allocations;
        this.evict = evict;
    }

    /** Whether the node has to decide about the Pod still. */
    public boolean isNew(Pod pod) {
        var uid = PodFacts.uid(pod);
        return !admitted.contains(uid)
                && PodFacts.startTime(pod) == null
                && observed.apply(uid).isEmpty();
    }

    /** Lets a new Pod in, or tells why not; for one that is in whether it may begin. */
    public Admission ask(Pod pod) {
        if (!isNew(pod)) {
            return roomIsMade(PodFacts.uid(pod)) ? new Admitted() : new Later();
        }
        var known = node.known();
        if (known == null || !isSized(known)) {
            return new Later();
        }
        var answer = judge(pod, known);
        if (!(answer instanceof Refused)) {
            return answer;
        }
        // Labels, taints and resources may have changed since the node was last watched.
        var current = node.current();
        return current != null && isSized(current) ? judge(pod, current) : new Later();
    }

    /** While its engine does not answer a node says that it has nothing. */
    private static boolean isSized(Node node) {
        return node.getStatus() != null
                && node.getStatus().getAllocatable() != null
                && Amounts.of(node.getStatus().getAllocatable()).cpuMillis() > 0;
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

    private Admission judge(Pod pod, Node on) {
        return allocations.exclusively(() -> {
            var others = others(pod);
            var obstacles = Obstacles.of(pod, on, others);
            if (obstacles.isEmpty()) {
                admitted.add(PodFacts.uid(pod));
                return new Admitted();
            }
            if (PodFacts.critical(pod)) {
                return makeRoom(pod, others, obstacles);
            }
            var first = obstacles.getFirst();
            return new Refused(first.reason(), first.message());
        });
    }

    private List<Resident> others(Pod pod) {
        var uid = PodFacts.uid(pod);
        return pods.get().stream()
                .filter(other -> !PodFacts.uid(other).equals(uid) && !PodFacts.terminal(other))
                .filter(other -> !isNew(other))
                .map(other -> new Resident(other, allocations.amounts(other)))
                .toList();
    }

    /** A critical Pod never fails for want of room (upstream's CriticalPodAdmissionHandler). */
    private Admission makeRoom(Pod pod, List<Resident> others, List<Obstacle> obstacles) {
        var shortages = new ArrayList<Shortage>();
        for (var obstacle : obstacles) {
            if (!(obstacle instanceof Shortage shortage)) {
                return new Refused(obstacle.reason(), obstacle.message());
            }
            shortages.add(shortage);
        }
        var victims = Victims.of(pod, others, shortages);
        if (victims == null) {
            return new Refused("UnexpectedAdmissionError", unexpected(shortages));
        }
        victims.forEach(victim -> leave(victim.pod()));
        awaited.put(
                PodFacts.uid(pod),
                victims.stream()
                        .map(victim -> PodFacts.uid(victim.pod()))
                        .collect(Collectors.toSet()));
        admitted.add(PodFacts.uid(pod));
        return new Later();
    }

    private void leave(Pod victim) {
        evict.accept(
                victim,
                new Eviction(
                        PREEMPTING,
                        PodFacts.grace(victim),
                        "Preempted in order to admit critical pod",
                        true));
    }

    private static String unexpected(List<Shortage> shortages) {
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
