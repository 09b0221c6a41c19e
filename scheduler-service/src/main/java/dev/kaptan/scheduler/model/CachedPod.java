package dev.kaptan.scheduler.model;

import dev.kaptan.plugin.scheduler.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * A Pod as the scheduler sees it, with all Node-independent values precomputed.
 *
 * @param owner the UID of its controller, whose Pods are spread over Nodes; null for a bare Pod
 * @param mayPreempt whether it may preempt lower-priority Pods
 * @param schedulerName the scheduler responsible for it
 */
public record CachedPod(
        PodId id,
        Map<String, String> labels,
        @Nullable String owner,
        int priority,
        boolean mayPreempt,
        String schedulerName,
        PodResourceDemand demand,
        SchedulingConstraints rules,
        PodSchedulingState stage)
        implements PodInfo {

    public CachedPod {
        labels = Map.copyOf(labels);
    }

    /** Returns the complete model behind the view that a plugin gets. */
    public static CachedPod of(PodInfo pod) {
        return (CachedPod) pod;
    }

    @Override
    public String namespace() {
        return id.namespace();
    }

    @Override
    public String name() {
        return id.name();
    }

    @Override
    public String uid() {
        return id.uid();
    }

    @Override
    public long request(String resource) {
        return demand.requests().get(resource);
    }

    /**
     * Returns the name of the Pod's Node.
     *
     * @throws IllegalStateException if the Pod is not bound
     */
    public String nodeName() {
        if (stage.nodeName() == null) {
            throw new IllegalStateException("Pod " + id + " is not bound");
        }
        return stage.nodeName();
    }

    /** Returns a copy that is bound to the given Node. */
    public CachedPod boundTo(String nodeName) {
        var bound =
                new PodSchedulingState(
                        nodeName,
                        stage.terminating(),
                        stage.finished(),
                        stage.gates(),
                        stage.unschedulableMessage(),
                        stage.generation());
        return new CachedPod(
                id, labels, owner, priority, mayPreempt, schedulerName, demand, rules, bound);
    }

    /** Returns a copy with the scheduling constraints replaced. */
    public CachedPod with(SchedulingConstraints other) {
        return new CachedPod(
                id, labels, owner, priority, mayPreempt, schedulerName, demand, other, stage);
    }

    /** Returns whether both Pods are equal in everything that can affect a scheduling decision. */
    public boolean hasSameRequirements(CachedPod other) {
        return labels.equals(other.labels)
                && demand.equals(other.demand)
                && rules.equals(other.rules)
                && stage.gates().equals(other.stage.gates());
    }
}
