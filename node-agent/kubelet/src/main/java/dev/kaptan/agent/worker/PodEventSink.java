package dev.kaptan.agent.worker;

import dev.kaptan.client.event.SkippedObjectReporter;
import dev.kaptan.client.event.SyncErrorReporter;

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

    /** Returns a new reporter for the unexpected errors of Pods' syncs, by their UIDs. */
    default SyncErrorReporter<String, Pod> syncErrors() {
        return new SyncErrorReporter<>(
                (pod, message) -> warning(pod, null, SkippedObjectReporter.SKIPPED, message),
                pod ->
                        normal(
                                pod,
                                null,
                                SkippedObjectReporter.HANDLED,
                                SkippedObjectReporter.HANDLED_MESSAGE));
    }
}
