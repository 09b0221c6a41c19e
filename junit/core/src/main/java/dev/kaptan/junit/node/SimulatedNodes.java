package dev.kaptan.junit.node;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.client.workqueue.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The simulated nodes of a cluster. They run every Pod that is bound to them and are never
 * overloaded.
 */
public final class SimulatedNodes implements AutoCloseable {
    private static final int WORKERS = 8;
    private static final int HOSTS = 250;

    private final KubernetesClient client;
    private final InstantSource clock;
    private final List<String> names;
    private final Set<String> lost = ConcurrentHashMap.newKeySet();
    private final AtomicInteger addresses = new AtomicInteger();
    private final Store<Pod> pods;
    private final Controller<ObjectKey> controller;

    /**
     * Creates the nodes and registers event handlers. The caller must start the informers.
     *
     * @param names the node names
     */
    public SimulatedNodes(
            List<String> names,
            KubernetesClient client,
            SharedInformers informers,
            ControllerFactory controllers,
            InstantSource clock) {
        this.names = List.copyOf(names);
        this.client = client;
        this.clock = clock;
        this.controller = controllers.controller("simulated_nodes", WORKERS, this::reconcile);
        this.pods =
                informers
                        .of(Pod.class)
                        .index(CacheIndex.podsByNode())
                        .handle(InformerEventHandler.onAny(this::changed))
                        .store();
    }

    /** Creates the Node objects and starts running Pods. */
    public void start() {
        for (var name : names) {
            client.resource(SimulatedNodeObjectFactory.ready(name, clock.instant())).create();
        }
        controller.start();
    }

    private void changed(Pod pod) {
        if (pod.getSpec().getNodeName() != null) {
            controller.queue().add(ObjectKey.of(pod));
        }
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var pod = pods.get(key);
        if (pod == null || !isAvailable(pod.getSpec().getNodeName())) {
            return ReconcileResult.done();
        }
        switch (next(pod)) {
            case SimulatedPodAction.NoAction rest -> {}
            case SimulatedPodAction.UpdateStatus(Pod reported) ->
                    client.resource(reported).updateStatus();
            case SimulatedPodAction.DeletePod remove ->
                    client.pods()
                            .inNamespace(pod.getMetadata().getNamespace())
                            .withName(pod.getMetadata().getName())
                            .withGracePeriod(0)
                            .delete();
        }
        return ReconcileResult.done();
    }

    private SimulatedPodAction next(Pod pod) {
        try {
            return PodSimulator.next(pod, this::address, clock.instant());
        } catch (IllegalArgumentException mistake) {
            return PodSimulator.fail(pod, String.valueOf(mistake.getMessage()));
        }
    }

    private boolean isAvailable(String node) {
        return names.contains(node) && !lost.contains(node);
    }

    private String address() {
        int number = addresses.getAndIncrement();
        return "10.244.%d.%d".formatted(number / HOSTS % HOSTS, number % HOSTS + 2);
    }

    /**
     * Disconnects a node, so that it neither reports status nor terminates Pods.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public void lose(String node) {
        requireKnown(node);
        lost.add(node);
        report(node, false);
    }

    /**
     * Reconnects a lost node, which then syncs its Pods.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public void recover(String node) {
        requireKnown(node);
        lost.remove(node);
        report(node, true);
        pods.byIndex(CacheIndex.NODE, node).forEach(this::changed);
    }

    private void requireKnown(String node) {
        if (!names.contains(node)) {
            throw new IllegalArgumentException(
                    "there is no node '" + node + "'; the nodes are " + names);
        }
    }

    private void report(String name, boolean alive) {
        client.resources(Node.class)
                .withName(name)
                .editStatus(node ->
                        SimulatedNodeObjectFactory.withReadiness(node, alive, clock.instant()));
    }

    @Override
    public void close() {
        controller.close();
    }
}
