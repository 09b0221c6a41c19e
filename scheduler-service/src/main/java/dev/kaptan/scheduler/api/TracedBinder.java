package dev.kaptan.scheduler.api;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.trace.TracedPod;
import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.PodInfo;

/** Records each binding in the Pod's trace. */
public record TracedBinder(BindPlugin binder, PodTracer trace) implements BindPlugin {

    @Override
    public boolean bind(PodInfo pod, String nodeName) {
        trace.trace(
                new TracedPod(pod.namespace(), pod.name(), pod.uid(), false),
                "Bind",
                () -> {
                    binder.bind(pod, nodeName);
                    return nodeName;
                });
        return true;
    }
}
