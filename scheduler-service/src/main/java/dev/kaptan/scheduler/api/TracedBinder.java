package dev.kaptan.scheduler.api;

import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.trace.TracedPod;
import dev.kaptan.scheduler.loop.Binder;
import dev.kaptan.scheduler.model.PodId;

/** Records each binding in the Pod's trace. */
public record TracedBinder(Binder binder, PodTracer trace) implements Binder {

    @Override
    public void bind(PodId pod, String nodeName) {
        trace.trace(
                new TracedPod(pod.namespace(), pod.name(), pod.uid(), false),
                "Bind",
                () -> {
                    binder.bind(pod, nodeName);
                    return nodeName;
                });
    }
}
