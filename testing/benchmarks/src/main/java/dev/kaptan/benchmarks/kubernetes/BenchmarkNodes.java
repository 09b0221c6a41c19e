package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.DelayScheduler;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Simulated nodes in any cluster, labelled {@value #LABEL}. They send heartbeats and run their
 * Pods.
 */
final class BenchmarkNodes implements AutoCloseable {

    static final String LABEL = "benchmark.kaptan.dev/simulated";

    private static final long HEARTBEAT_SECONDS = 10;

    private final KubernetesClient client;
    private final ScheduledExecutorService timers = DelayScheduler.timerThread("simulated-nodes");
    private final EventRecorder events;
    private final SharedInformers informers;
    private final SimulatedNodes nodes;

    BenchmarkNodes(KubernetesClient client, int count) {
        this.client = client;
        var clock = Clock.systemUTC();
        events =
                new EventRecorder(
                        EventSink.over(client), "kubelet", "", clock, new CompositeMeterRegistry());
        informers = new SharedInformers(client, events.skips());
        nodes =
                new SimulatedNodes(
                        IntStream.range(0, count)
                                .mapToObj(number -> "benchmark-" + number)
                                .toList(),
                        Map.of(LABEL, "true"),
                        informers,
                        new SimulationContext(
                                client,
                                events,
                                PodScript.NONE,
                                clock,
                                DelayScheduler.over(timers)));
        deleteNodes(); // those of an interrupted run
        nodes.register(false);
        nodes.runPods();
        informers.start();
        var unused =
                timers.scheduleWithFixedDelay(
                        nodes::sendHeartbeats, 0, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
    }

    private void deleteNodes() {
        client.nodes().withLabel(LABEL).delete();
    }

    @Override
    public void close() {
        timers.shutdownNow();
        informers.close();
        nodes.close();
        events.close();
        deleteNodes();
    }
}
