package dev.kaptan.junit;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.ControllerManager;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.junit.node.SimulatedNodes;
import dev.kaptan.junit.time.AdvanceableClock;
import dev.kaptan.scheduler.process.SchedulerProcess;
import dev.kaptan.scheduler.process.SchedulerSettings;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** The cluster components that are API clients: controllers, scheduler and simulated nodes. */
final class InProcessClusterComponents implements AutoCloseable {
    /** The node monitor grace period: unlimited, because simulated nodes send no heartbeats. */
    private static final Duration NEVER = Duration.ofDays(100_000);

    private static final ControllerSettings SETTINGS =
            new ControllerSettings(
                    Ipv4Cidr.parse("10.244.0.0/16"),
                    Ipv4Cidr.parse("192.0.2.0/24"),
                    null,
                    null,
                    null,
                    16,
                    NEVER,
                    EvictionRates.DEFAULT,
                    12_500);

    private final KubernetesClient client;
    private final SharedInformers informers;
    private final EventRecorder events;
    private final ControllerManager controllers;
    private final SchedulerProcess scheduler;
    private final SimulatedNodes nodes;

    /** Opens the client that all components share. */
    static KubernetesClient connect(String url) {
        return KubernetesClientFactory.open(
                new Credentials.Explicit(url, null, null, null, null), "components");
    }

    /** Starts the components. They begin work once their informers have synced. */
    InProcessClusterComponents(KubernetesClient client, int nodeCount, AdvanceableClock clock) {
        this.client = client;
        var meters = new CompositeMeterRegistry();
        events = new EventRecorder(EventSink.over(client), "kaptan", "", clock, meters);
        informers = new SharedInformers(client, events.skips());
        var controllerFactory = new ControllerFactory(meters, clock, clock);
        nodes = new SimulatedNodes(names(nodeCount), client, informers, controllerFactory, clock);
        controllers =
                new ControllerManager(SETTINGS, null, client, controllerFactory, events, clock);
        scheduler =
                new SchedulerProcess(
                        SchedulerSettings.STANDARD,
                        null,
                        client,
                        informers,
                        events.withSource(SchedulerSettings.STANDARD.schedulerName()),
                        PodTracer.OFF,
                        meters,
                        clock);
        nodes.start();
        scheduler.start();
        controllers.start();
    }

    private static List<String> names(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "node-" + number).toList();
    }

    SimulatedNodes nodes() {
        return nodes;
    }

    @Override
    public void close() {
        informers.close();
        controllers.close();
        scheduler.close();
        nodes.close();
        events.close();
        client.close();
    }
}
