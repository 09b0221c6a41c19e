package dev.kaptan.agent.worker;

import dev.kaptan.agent.probe.Prober;
import dev.kaptan.client.trace.PodTrace;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * What every worker works with.
 *
 * @param starts hears how long after its first sight each Pod ran
 * @param hostIp address of the node
 */
public record WorkerTools(
        PodSource pods,
        RuntimeView runtime,
        PodSteps steps,
        Prober prober,
        TerminationMessages messages,
        PodEvents events,
        PodApi api,
        Entrance entrance,
        PodResizes resizes,
        NodeRoom room,
        PodTrace trace,
        Consumer<Duration> starts,
        String hostIp,
        InstantSource clock) {}
