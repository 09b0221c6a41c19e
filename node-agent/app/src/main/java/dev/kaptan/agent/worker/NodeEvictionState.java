package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.PodEviction;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Whether the node can keep its Pods, and take more. */
public interface NodeEvictionState {

    /** Why a Pod must leave, by its uid; null if it may stay. */
    @Nullable PodEviction eviction(String uid);

    /** Why the node does not begin with this Pod now; null if it does. */
    @Nullable String refusal(Pod pod);

    /** The Pod has left. */
    void forget(String uid);
}
