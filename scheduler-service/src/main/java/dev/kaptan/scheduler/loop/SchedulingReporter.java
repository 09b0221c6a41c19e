package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

/** Reports scheduling results to users. The methods block and never throw. */
public interface SchedulingReporter {

    void scheduled(CachedPod pod, String nodeName);

    /**
     * Shows the Node on which a Pod waits for its binding, as autoscalers need to know (KEP-5278).
     *
     * @param nodeName null to withdraw the nomination
     */
    void nominate(CachedPod pod, @Nullable String nodeName);

    /**
     * Reports that the Pod fits on no Node.
     *
     * @param nominatedNode the Node nominated by preemption, or null
     */
    void unschedulable(CachedPod pod, String message, @Nullable String nominatedNode);

    /** Reports a scheduling error that is not caused by the Pod. */
    void failed(CachedPod pod, String message);
}
