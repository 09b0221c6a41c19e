package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.PodEviction;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Reports which Pods the node is evicting, and whether node pressure prevents admitting more. */
public interface NodeEvictionState {

    /** Returns the pending eviction of the Pod with this UID, or null. */
    @Nullable PodEviction eviction(String uid);

    /** Returns why the node cannot admit this Pod now, or null if it can. */
    @Nullable String rejectionMessage(Pod pod);

    /** Drops the state of a removed Pod. */
    void forget(String uid);
}
