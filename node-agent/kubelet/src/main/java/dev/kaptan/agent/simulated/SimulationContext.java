package dev.kaptan.agent.simulated;

import dev.kaptan.agent.worker.PodWorkerContext;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.DelayScheduler;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.Clock;
import java.util.concurrent.Semaphore;

/**
 * What the simulated nodes of a cluster share.
 *
 * @param timers runs tasks by {@code clock}
 * @param syncPermits limits how many Pods of all nodes sync at once
 */
public record SimulationContext(
        KubernetesClient client,
        EventRecorder events,
        PodScript script,
        Clock clock,
        DelayScheduler timers,
        Semaphore syncPermits) {

    /** Sets no limit, because a script may make any number of Pods wait. */
    public SimulationContext(
            KubernetesClient client,
            EventRecorder events,
            PodScript script,
            Clock clock,
            DelayScheduler timers) {
        this(client, events, script, clock, timers, PodWorkerContext.unlimited());
    }
}
