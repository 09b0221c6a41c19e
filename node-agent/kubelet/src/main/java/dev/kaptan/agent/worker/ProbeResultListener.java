package dev.kaptan.agent.worker;

import dev.kaptan.agent.probe.ProbeManager;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Triggers a Pod sync when a probe result changes, and records an event when a probe fails. */
public final class ProbeResultListener implements ProbeManager.ProbeListener {
    private final PodEventSink events;
    private volatile @Nullable PodWorkers workers;

    public ProbeResultListener(PodEventSink events) {
        this.events = events;
    }

    /**
     * Sets the Pod workers. They depend on the probe manager, so they are created after this
     * listener.
     */
    public void setWorkers(PodWorkers workers) {
        this.workers = workers;
    }

    @Override
    public void changed(Pod pod) {
        var awake = workers;
        if (awake != null) {
            awake.onProbeResult(pod.getMetadata().getUid());
        }
    }

    @Override
    public void unhealthy(Pod pod, String container, String message) {
        events.warning(pod, container, "Unhealthy", message);
    }

    @Override
    public void warning(Pod pod, String container, String message) {
        events.warning(pod, container, "ProbeWarning", message);
    }
}
