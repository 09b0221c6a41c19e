package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.helpers.net.ClusterIpFamily;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Simulated nodes in any cluster, labelled {@value #LABEL}. */
public final class BenchmarkNodes implements AutoCloseable {

    public static final String LABEL = "benchmark.kaptan.dev/simulated";

    private static final long HEARTBEAT_SECONDS = 10;

    private final KubernetesClient client;
    private final ScheduledExecutorService timers = DelayScheduler.timerThread("simulated-nodes");
    private final EventRecorder events;
    private final SharedInformers informers;
    private final SimulatedNodes nodes;

    /** Registers nodes whose Pods stay Pending, which leaves the CPU to the control plane. */
    public static BenchmarkNodes passive(KubernetesClient client, int count) {
        var created = new BenchmarkNodes(client, count);
        created.informers.stop(WatchedResource.of(Pod.class));
        return created.withHeartbeats();
    }

    /** Only registers the nodes. The caller sends their heartbeats. */
    public static BenchmarkNodes registered(KubernetesClient client, int count) {
        return new BenchmarkNodes(client, count);
    }

    public static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "benchmark-" + i).toList();
    }

    private BenchmarkNodes(KubernetesClient client, int count) {
        this.client = client;
        var clock = Clock.systemUTC();
        events =
                new EventRecorder(
                        EventSink.over(client), "kubelet", "", clock, new CompositeMeterRegistry());
        informers = new SharedInformers(client, events.skips());
        nodes =
                new SimulatedNodes(
                        names(count),
                        Map.of(LABEL, "true"),
                        ClusterIpFamily.IPV4,
                        informers,
                        new SimulationContext(
                                client,
                                events,
                                PodScript.NONE,
                                clock,
                                DelayScheduler.over(timers)));
        deleteNodes(); // those of an interrupted run
        // A cluster's own range has too few subnets for more.
        nodes.register(index ->
                count < SimulatedNodes.NODES_IN_POD_RANGE
                        ? List.of()
                        : SimulatedNodes.podCidrs(
                                SimulatedNodes.podRange(SimulatedNodes.MAX_NODES),
                                ClusterIpFamily.IPV4,
                                index));
    }

    private BenchmarkNodes withHeartbeats() {
        informers.start();
        var unused =
                timers.scheduleWithFixedDelay(
                        nodes::sendHeartbeats, 0, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
        return this;
    }

    private void deleteNodes() {
        client.nodes().withLabel(LABEL).delete();
    }

    /** Returns whether the node controller has removed the taint with which every Node starts. */
    public boolean areSchedulable() {
        return client.nodes().withLabel(LABEL).list().getItems().stream()
                .allMatch(node -> node.getSpec() == null || node.getSpec().getTaints().isEmpty());
    }

    /** Stops the simulation and leaves the Node objects. */
    public void stop() {
        timers.shutdownNow();
        informers.close();
        nodes.close();
        events.close();
    }

    @Override
    public void close() {
        stop();
        deleteNodes();
    }
}
