package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.CachedPod;

/** Evicts preemption victims. */
@FunctionalInterface
public interface Evictor {

    /**
     * Deletes the Pod with its own grace period, blocking until the API server responds.
     *
     * @throws RuntimeException if the API server rejects the request; the message gives the reason
     */
    void evict(CachedPod victim, CachedPod preemptor);
}
