package dev.kaptan.agent.admission;

import dev.kaptan.agent.admission.PodAdmitResult.Admitted;
import dev.kaptan.agent.admission.PodAdmitResult.Deferred;
import dev.kaptan.agent.admission.PodAdmitResult.Rejected;
import dev.kaptan.agent.admission.PredicateFailure.InsufficientResource;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.PodEviction;
import dev.kaptan.agent.resize.AllocationManager;
import dev.kaptan.agent.spec.KubeletRelease;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.resource.ResourceLists;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;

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
 * Admits Pods to the node and tracks the admitted ones. Pods are evaluated one at a time, so
 * concurrent admissions cannot overcommit the node. A Pod is evaluated only once, even across agent
 * restarts: it counts as admitted if it has containers or a start time.
 */
public final class PredicateAdmitHandler {
    private static final String PREEMPTING = "Preempting";

    private final NodeSource node;
    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<String, ObservedPod> observed;
    private final AllocationManager allocations;
    private final BiConsumer<Pod, PodEviction> evict;
    private final Set<String> admitted = ConcurrentHashMap.newKeySet();

    /**
     * The preempted Pods that must terminate before a critical Pod starts, by the critical Pod's
     * UID.
     */
    private final Map<String, Set<String>> pendingVictims = new ConcurrentHashMap<>();

    /** Provides the Node object of this agent. */
    public interface NodeSource {
        /** Returns the cached Node, which may be stale, or null before the informer has seen it. */
        @Nullable Node cached();

        /** Reads the Node from the API server; null if it does not exist. */
        @Nullable Node current();

        /** Returns the allocatable resources of the cached Node; none if it is unknown. */
        default ComputeResourceAmounts allocatable() {
            var node = cached();
            return node == null || node.getStatus() == null
                    ? ComputeResourceAmounts.NONE
                    : ResourceLists.resources(node.getStatus().getAllocatable());
        }

        /** Returns the minor version of Kubernetes that the cached Node reports, such as 34. */
        default int minor() {
            return KubeletRelease.minorOf(cached());
        }
    }

    /**
     * @param pods all Pods bound to the node
     * @param observed the runtime state of a Pod, by UID
     * @param evict evicts a Pod in favor of a critical one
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

    /** Returns whether the Pod still needs an admission decision. */
    public boolean isNew(Pod pod) {
        var uid = PodAccessors.uid(pod);
        return !admitted.contains(uid)
                && PodAccessors.startTime(pod) == null
                && observed.apply(uid).isEmpty();
    }

    /**
     * Admits or rejects a new Pod. An already admitted Pod is deferred until the Pods that it
     * preempted have terminated.
     */
    public PodAdmitResult admit(Pod pod) {
        if (!isNew(pod)) {
            return victimsHaveTerminated(PodAccessors.uid(pod)) ? new Admitted() : new Deferred();
        }
        var known = node.cached();
        if (known == null || !hasAllocatable(known)) {
            return new Deferred();
        }
        var response = evaluate(pod, known);
        if (!(response instanceof Rejected)) {
            return response;
        }
        // Checks again with a fresh Node before rejecting, because the cached one may be stale.
        var current = node.current();
        return current != null && hasAllocatable(current) ? evaluate(pod, current) : new Deferred();
    }

    /**
     * Returns whether the Node reports allocatable CPU. It reports none while the container runtime
     * is unreachable.
     */
    private static boolean hasAllocatable(Node node) {
        return node.getStatus() != null
                && node.getStatus().getAllocatable() != null
                && ResourceLists.resources(node.getStatus().getAllocatable()).cpuMillis() > 0;
    }

    private boolean victimsHaveTerminated(String uid) {
        var victims = pendingVictims.get(uid);
        if (victims == null) {
            return true;
        }
        if (victims.stream().anyMatch(victim -> !observed.apply(victim).running().isEmpty())) {
            return false;
        }
        pendingVictims.remove(uid);
        return true;
    }

    private PodAdmitResult evaluate(Pod pod, Node on) {
        return allocations.exclusively(() -> {
            var others = otherPods(pod);
            var admissionPredicates = AdmissionPredicates.of(pod, on, others);
            if (admissionPredicates.isEmpty()) {
                admitted.add(PodAccessors.uid(pod));
                return new Admitted();
            }
            if (PodAccessors.isCritical(pod)) {
                return preemptFor(pod, others, admissionPredicates);
            }
            var first = admissionPredicates.getFirst();
            return new Rejected(first.reason(), first.message());
        });
    }

    private List<AdmittedPod> otherPods(Pod pod) {
        var uid = PodAccessors.uid(pod);
        return pods.get().stream()
                .filter(other ->
                        !PodAccessors.uid(other).equals(uid) && !PodAccessors.isTerminal(other))
                .filter(other -> !isNew(other))
                .map(other -> new AdmittedPod(other, allocations.allocatedResources(other)))
                .toList();
    }

    /** Preempts Pods so that a critical Pod fits (upstream's CriticalPodAdmissionHandler). */
    private PodAdmitResult preemptFor(
            Pod pod, List<AdmittedPod> others, List<PredicateFailure> failures) {
        var shortages = new ArrayList<InsufficientResource>();
        for (var predicateFailure : failures) {
            if (!(predicateFailure instanceof InsufficientResource insufficientResource)) {
                return new Rejected(predicateFailure.reason(), predicateFailure.message());
            }
            shortages.add(insufficientResource);
        }
        var victims = PreemptionVictimSelector.of(pod, others, shortages);
        if (victims == null) {
            return new Rejected("UnexpectedAdmissionError", preemptionFailureMessage(shortages));
        }
        victims.forEach(victim -> preempt(victim.pod()));
        pendingVictims.put(
                PodAccessors.uid(pod),
                victims.stream()
                        .map(victim -> PodAccessors.uid(victim.pod()))
                        .collect(Collectors.toSet()));
        admitted.add(PodAccessors.uid(pod));
        return new Deferred();
    }

    private void preempt(Pod victim) {
        evict.accept(
                victim,
                new PodEviction(
                        PREEMPTING,
                        PodAccessors.gracePeriod(victim),
                        "Preempted in order to admit critical pod",
                        true));
    }

    private static String preemptionFailureMessage(List<InsufficientResource> shortages) {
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

    /** Drops the state of a Pod that was removed from the node. */
    public void forget(String uid) {
        admitted.remove(uid);
        pendingVictims.remove(uid);
    }
}
