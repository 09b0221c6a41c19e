package dev.kaptan.testcluster;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.simulated.SimulationContext;
import dev.kaptan.client.cache.InformerCaches;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.ControllerManager;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.process.SchedulerProcess;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.testcluster.gateway.Caller;
import dev.kaptan.testcluster.time.AdvanceableClock;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The parts of a cluster that are API clients: controllers, scheduler and simulated nodes. */
final class ClusterComponents implements AutoCloseable {

    private static final String SCHEDULER = "scheduler";
    private static final String KUBELET = "kubelet";

    /** The node monitor grace period: unlimited, because simulated nodes send no heartbeats. */
    private static final Duration NEVER = Duration.ofDays(100_000);

    private static final int MAX_CONCURRENT_WRITES = 16;
    private static final int TERMINATED_POD_THRESHOLD = 12_500;

    private final InformerCaches caches;
    private final SharedInformers informers;
    private final EventRecorder events;
    private final ControllerFactory queues;
    private final ControllerManager controllers;
    private final @Nullable SchedulerProcess scheduler;
    private final SimulatedNodes nodes;

    /**
     * @throws IllegalArgumentException if a name is not that of a component
     */
    static void requireKnown(Set<String> names) {
        for (var name : names) {
            if (!name.equals(SCHEDULER)
                    && !name.equals(KUBELET)
                    && !ControllerManager.controllerNames().contains(name)) {
                throw new IllegalArgumentException(
                        "there is no component '%s'; the components are %s, %s, %s"
                                .formatted(
                                        name,
                                        SCHEDULER,
                                        KUBELET,
                                        String.join(", ", ControllerManager.controllerNames())));
            }
        }
    }

    /**
     * Registers the nodes and starts the components. They begin work once their informers have
     * synced.
     */
    ClusterComponents(
            Function<Caller, KubernetesClient> transport,
            int nodeCount,
            Set<String> disabled,
            PodScript script,
            AdvanceableClock clock) {
        Function<String, KubernetesClient> clients =
                name -> transport.apply(Caller.administrator(name, Caller.Role.COMPONENT));
        var meters = new CompositeMeterRegistry();
        var manager = clients.apply("kube-controller-manager");
        events = new EventRecorder(EventSink.over(manager), "kaptan", "", clock, meters);
        caches = new InformerCaches(manager);
        informers = caches.informers(manager, events.skips());
        var names =
                IntStream.rangeClosed(1, nodeCount).mapToObj(number -> "node-" + number).toList();
        nodes =
                new SimulatedNodes(
                        names,
                        Map.of(),
                        informers,
                        new SimulationContext(
                                clients.apply(KUBELET),
                                events.withSource(KUBELET),
                                script,
                                clock,
                                clock));
        nodes.register(true);
        if (!disabled.contains(KUBELET)) {
            nodes.runPods();
        }
        queues = new ControllerFactory(meters, clock, clock);
        controllers =
                new ControllerManager(
                        settings(disabled),
                        null,
                        manager,
                        () -> caches.informers(manager, events.skips()),
                        queues,
                        events,
                        clock);
        controllers.start();
        scheduler =
                disabled.contains(SCHEDULER)
                        ? null
                        : new SchedulerProcess(
                                schedulerSettings(),
                                null,
                                clients.apply("kube-scheduler"),
                                informers,
                                events.withSource(SchedulerSettings.STANDARD.schedulerName()),
                                PodTracer.OFF,
                                meters,
                                clock);
        informers.start();
        if (scheduler != null) {
            scheduler.start();
        }
    }

    /** Shortens the scheduler's backoff, which a test would have to sit out in real time. */
    private static SchedulerSettings schedulerSettings() {
        var standard = SchedulerSettings.STANDARD;
        return new SchedulerSettings(
                new SchedulerConfig(
                        Duration.ofMillis(10),
                        Duration.ofMillis(100),
                        standard.config().profiles(),
                        List.of()),
                standard.parallelBindings(),
                Plugins.NONE);
    }

    private static ControllerSettings settings(Set<String> disabled) {
        return new ControllerSettings(
                new ControllerSettings.Network(
                        Ipv4Cidr.parse(SimulatedNodes.POD_RANGE),
                        Ipv4Cidr.parse("192.0.2.0/24"),
                        null),
                null,
                null,
                MAX_CONCURRENT_WRITES,
                new ControllerSettings.NodeLifecycle(NEVER, EvictionRates.DEFAULT),
                TERMINATED_POD_THRESHOLD,
                disabled,
                Plugins.NONE);
    }

    SimulatedNodes nodes() {
        return nodes;
    }

    /** Returns whether all informers have listed and opened their watches. */
    boolean isPastListing() {
        return informers.isPastListing() && controllers.isPastListing();
    }

    /** Returns the components that have work to do now. */
    List<String> busy() {
        if (!caches.isIdle()) {
            return List.of("informers");
        }
        var busy = new ArrayList<>(queues.busy());
        if (scheduler != null && !scheduler.isIdle()) {
            busy.add(SCHEDULER);
        }
        if (!nodes.isIdle()) {
            busy.add(KUBELET);
        }
        if (!events.isIdle()) {
            busy.add("event recorder");
        }
        return busy;
    }

    @Override
    public void close() {
        informers.close();
        controllers.close();
        if (scheduler != null) {
            scheduler.close();
        }
        nodes.close();
        events.close();
        caches.close();
    }
}
