package dev.kaptan.controller.garbagecollector;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import java.time.Duration;

/**
 * Runs the garbage collector's work queue, and periodic discovery to keep its informers in sync
 * with the served resources.
 */
public final class GarbageCollectorController implements ControlLoop {
    private static final int WORKERS = 20;
    private static final Duration DISCOVERY_PERIOD = Duration.ofSeconds(60);
    private static final String DISCOVER = "discover";

    private final DiscoveryClient discovery;
    private final OwnerGraphBuilder graphBuilder;
    private final Controller<String> objects;
    private final Controller<String> discoverer;

    public GarbageCollectorController(ManagerContext shared) {
        var context = shared.of("generic-garbage-collector", "garbage-collector-controller");
        var dynamic = new DynamicClient(context.client());
        var graph = new OwnerGraph();
        var resources = new OwnerKindMapper();
        graphBuilder =
                new OwnerGraphBuilder(
                        context.informers(),
                        graph,
                        resources,
                        this::queue,
                        context.controllers().monotonicClock());
        var collector =
                new GarbageCollector(
                        graph,
                        graphBuilder::isSynced,
                        new GarbageCollectorClient(dynamic, resources),
                        this::queue,
                        context.events());
        discovery = new DiscoveryClient(dynamic);
        objects =
                context.controllers()
                        .controller(
                                "garbage_collector_attempt_to_delete", WORKERS, collector::process);
        discoverer =
                context.controllers().controller("garbage_collector_discovery", 1, this::discover);
        context.informers()
                .of(
                        WatchedResource.metadata(
                                "apiextensions.k8s.io/v1", "customresourcedefinitions"))
                .handle(InformerEventHandler.onAny(each -> discoverer.queue().add(DISCOVER)));
    }

    private WorkQueue<String> queue() {
        return objects.queue();
    }

    @Override
    public void start() {
        discoverer.queue().add(DISCOVER);
        discoverer.start();
        objects.start();
    }

    @Override
    public void close() {
        discoverer.close();
        objects.close();
    }

    private ReconcileResult discover(String key) throws InterruptedException {
        graphBuilder.syncMonitors(discovery.resources());
        return ReconcileResult.requeueAfter(DISCOVERY_PERIOD);
    }
}
