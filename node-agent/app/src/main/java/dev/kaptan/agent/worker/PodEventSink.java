package dev.kaptan.agent.worker;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Records events about Pods. Never blocks. */
public interface PodEventSink {

    /**
     * Records a Normal event.
     *
     * @param container the affected container, or null for the whole Pod
     */
    void normal(Pod pod, @Nullable String container, String reason, String message);

    void warning(Pod pod, @Nullable String container, String reason, String message);
}
