package dev.kaptan.controller.podgc;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.loop.ParallelWriteExecutor.Result;
import dev.kaptan.controller.pods.DisruptionTargetCondition;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Deletes Pods that no node agent will delete, and excess terminated Pods. It scans all Pods
 * shortly after a relevant change, not periodically.
 */
public final class PodGcController implements ControlLoop {
    private static final String SWEEP = "sweep";

    /** The delay that batches many changes into one scan of all Pods. Upstream scans every 20 s. */
    private static final Duration BATCH_DELAY = Duration.ofSeconds(5);

    private final ManagerContext context;
    private final PodGcPlanner planner;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Controller<String> controller;

    /** Creates a controller that keeps at most {@code terminatedThreshold} terminated Pods. */
    public PodGcController(int terminatedThreshold, ManagerContext shared) {
        var context = shared.of("pod-garbage-collector");
        this.context = context;
        planner = new PodGcPlanner(terminatedThreshold);
        controller = context.controllers().controller("pod_garbage_collector", 1, this::sweep);
        pods = context.informers().of(Pod.class);
        nodes = context.informers().of(Node.class);
        pods.handle(InformerEventHandler.onAny(this::enqueueIfCollectable));
        nodes.handle(
                InformerEventHandler.onAny(node -> {
                    if (PodGcPlanner.isOutOfService(node)) {
                        controller.queue().addAfter(SWEEP, BATCH_DELAY);
                    }
                }));
        nodes.handle(
                InformerEventHandler.onDeleted(
                        last -> controller.queue().addAfter(SWEEP, BATCH_DELAY)));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void enqueueIfCollectable(Pod pod) {
        var name = PodGcPlanner.node(pod);
        var node = name.isEmpty() ? null : nodes.store().get(null, name);
        boolean orphaned = !name.isEmpty() && node == null;
        boolean abandoned =
                OwnerReferences.isTerminating(pod)
                        && (node == null || PodGcPlanner.isOutOfService(node));
        if (PodStatusQueries.isFinished(pod) || orphaned || abandoned) {
            controller.queue().addAfter(SWEEP, BATCH_DELAY);
        }
    }

    private ReconcileResult sweep(String key) throws InterruptedException {

        var found =
                planner.find(
                        List.copyOf(pods.store().list()),
                        List.copyOf(nodes.store().list()),
                        context.controllers().monotonicClock().instant());
        var writes = new ArrayList<Callable<Pod>>();
        found.orphaned()
                .forEach(
                        pod -> writes.add(() -> isNodeDeleted(pod) ? delete(disrupted(pod)) : pod));
        Stream.concat(found.abandoned().stream(), found.finished().stream())
                .forEach(pod -> writes.add(() -> delete(pod)));
        for (var result : context.writes().runAll(writes)) {
            if (result instanceof Result.Failed<Pod>(RuntimeException cause)) {
                throw cause;
            }
        }
        return found.nodesInQuarantine()
                ? ReconcileResult.requeueAfter(PodGcPlanner.QUARANTINE)
                : ReconcileResult.done();
    }

    /**
     * Confirms with the API server that the Pod's Node is deleted, because the informer cache may
     * be stale.
     */
    private boolean isNodeDeleted(Pod pod) {
        return context.client().nodes().withName(PodGcPlanner.node(pod)).get() == null;
    }

    private Pod disrupted(Pod pod) {
        return DisruptionTargetCondition.marked(
                pod,
                "DeletionByPodGC",
                "PodGC: node no longer exists",
                ApiTimestamps.seconds(context.clock().instant()));
    }

    /** Fails and deletes the Pod without a grace period, because no node agent can terminate it. */
    private Pod delete(Pod pod) {
        if (!PodStatusQueries.isFinished(pod)) {
            var failed =
                    pod.edit()
                            .editOrNewStatus()
                            .withPhase("Failed")
                            .withObservedGeneration(pod.getMetadata().getGeneration())
                            .endStatus()
                            .build();
            context.client().resource(failed).patchStatus();
        }
        context.client().resource(pod).withGracePeriod(0).delete();
        return pod;
    }
}
