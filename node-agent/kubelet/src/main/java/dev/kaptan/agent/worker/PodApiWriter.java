package dev.kaptan.agent.worker;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;

import org.jspecify.annotations.Nullable;

/**
 * Writes Pod status and deletions to the API server. Calls block and throw the client's exceptions.
 */
public interface PodApiWriter {

    /**
     * Updates the Pod's status. Returns the updated Pod, or null if the Pod was deleted or
     * recreated.
     */
    @Nullable Pod updateStatus(Pod pod, PodStatus status);

    /** Deletes a terminated Pod immediately, with its UID as a precondition. */
    void delete(Pod pod);
}
