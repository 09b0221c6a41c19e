package dev.kaptan.agent.simulated;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.DelayScheduler;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.Clock;

/**
 * What the simulated nodes of a cluster share.
 *
 * @param timers runs tasks by {@code clock}
 */
public record SimulationContext(
        KubernetesClient client,
        EventRecorder events,
        PodScript script,
        Clock clock,
        DelayScheduler timers) {}
