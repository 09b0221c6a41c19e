package dev.kaptan.agent.api;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.worker.PodEventSink;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.plugin.controller.EventType;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Records Pod events; events about a container name it in {@code involvedObject.fieldPath}. */
public final class PodEventRecorder implements PodEventSink {
    private final EventRecorder recorder;

    public PodEventRecorder(EventRecorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public void normal(Pod pod, @Nullable String container, String reason, String message) {
        record(pod, container, EventType.NORMAL, reason, message);
    }

    /**
     * Records a warning, unless the agent is shutting down. The Pod is then not at fault, and the
     * operation is retried after the restart.
     */
    @Override
    public void warning(Pod pod, @Nullable String container, String reason, String message) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        record(pod, container, EventType.WARNING, reason, message);
    }

    private void record(
            Pod pod, @Nullable String container, EventType type, String reason, String message) {
        var reference = ObjectReferences.to(pod);
        if (container != null) {
            reference.setFieldPath(PodContainer.fieldPath(pod, container));
        }
        recorder.record(reference, type, reason, message);
    }
}
