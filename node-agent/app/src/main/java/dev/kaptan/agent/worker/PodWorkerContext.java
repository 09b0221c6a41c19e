package dev.kaptan.agent.worker;

import dev.kaptan.agent.probe.ProbeManager;
import dev.kaptan.client.trace.PodTracer;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * What every worker works with.
 *
 * @param starts hears how long after its first sight each Pod ran
 * @param hostIp address of the node
 */
public record PodWorkerContext(
        PodSource pods,
        RuntimePodCache runtime,
        PodActionExecutor steps,
        ProbeManager prober,
        TerminationMessageReader messages,
        PodEvents events,
        PodApi api,
        PodAdmitHandlers entrance,
        PodResizer resizes,
        NodeEvictionState room,
        PodTracer trace,
        Consumer<Duration> starts,
        String hostIp,
        InstantSource clock) {}
