package dev.kaptan.agent.worker;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Provides the Pods that are bound to this node. */
@FunctionalInterface
public interface PodSource {

    /** Returns the Pod with this UID, or null if it no longer exists in the API. */
    @Nullable Pod pod(String uid);
}
