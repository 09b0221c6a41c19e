package dev.kaptan.scheduler.model;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * A Pod as the scheduler sees it, with all Node-independent values precomputed.
 *
 * @param owner the UID of its controller, whose Pods are spread over Nodes; null for a bare Pod
 * @param mayPreempt whether it may preempt lower-priority Pods
 * @param schedulerName the scheduler responsible for it
 */
public record PodInfo(
        PodId name,
        Map<String, String> labels,
        @Nullable String owner,
        int priority,
        boolean mayPreempt,
        String schedulerName,
        PodResourceDemand demand,
        SchedulingConstraints rules,
        PodSchedulingState stage) {

    public PodInfo {
        labels = Map.copyOf(labels);
    }

    public String uid() {
        return name.uid();
    }

    /**
     * Returns the name of the Pod's Node.
     *
     * @throws IllegalStateException if the Pod is not bound
     */
    public String nodeName() {
        if (stage.nodeName() == null) {
            throw new IllegalStateException("Pod " + name + " is not bound");
        }
        return stage.nodeName();
    }

    /** Returns a copy that is bound to the given Node. */
    public PodInfo boundTo(String nodeName) {
        var bound =
                new PodSchedulingState(
                        nodeName,
                        stage.terminating(),
                        stage.finished(),
                        stage.gates(),
                        stage.unschedulableMessage(),
                        stage.generation());
        return new PodInfo(
                name, labels, owner, priority, mayPreempt, schedulerName, demand, rules, bound);
    }

    /** Returns a copy with the scheduling constraints replaced. */
    public PodInfo with(SchedulingConstraints other) {
        return new PodInfo(
                name, labels, owner, priority, mayPreempt, schedulerName, demand, other, stage);
    }

    /** Returns whether both Pods are equal in everything that can affect a scheduling decision. */
    public boolean hasSameRequirements(PodInfo other) {
        return labels.equals(other.labels)
                && demand.equals(other.demand)
                && rules.equals(other.rules)
                && stage.gates().equals(other.stage.gates());
    }
}
