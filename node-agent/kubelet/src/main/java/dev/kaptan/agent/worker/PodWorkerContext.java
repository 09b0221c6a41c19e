package dev.kaptan.agent.worker;

import dev.kaptan.agent.probe.Prober;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * The dependencies shared by all Pod workers.
 *
 * @param onPodStarted receives each Pod's startup latency, measured from when it was first seen
 * @param syncFrequency how often volumes are refreshed without a change, which renews their tokens;
 *     zero for never
 * @param hostIps the node's address in each IP family, the primary one first
 * @param syncPermits limits how many Pods sync at once
 */
public record PodWorkerContext(
        PodSource pods,
        RuntimePodCache runtime,
        PodActionExecutor steps,
        Prober prober,
        TerminationMessageReader messages,
        PodEventSink events,
        PodApiWriter api,
        PodAdmitHandlers admitHandlers,
        PodResizer resizes,
        NodeEvictionState evictionState,
        PodTracer trace,
        Consumer<Duration> onPodStarted,
        Duration syncFrequency,
        List<String> hostIps,
        InstantSource clock,
        DelayScheduler timers,
        Semaphore syncPermits) {

    /** Returns permits without a limit, for syncs that may wait for an image or a grace period. */
    public static Semaphore unlimited() {
        return new Semaphore(Integer.MAX_VALUE);
    }
}
