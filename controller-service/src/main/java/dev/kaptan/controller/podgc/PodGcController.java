package dev.kaptan.controller.podgc;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.loop.ParallelWrites.Result;
import dev.kaptan.controller.pods.DisruptionTargetCondition;
import dev.kaptan.controller.pods.PodState;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One sweep over all Pods, a while after something happened that may have left garbage; none while
 * nothing happens.
 */
public final class PodGcController implements ControlLoop {
    private static final String SWEEP = "sweep";

    /** Upstream sweeps every 20 s; so many changes cost one sweep here as well. */
    private static final Duration GATHER = Duration.ofSeconds(5);

    private final ControllerContext context;
    private final PodGcPlanner garbage;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Controller<String> controller;

    /**
     * @param terminatedThreshold how many finished Pods are kept
     */
    public PodGcController(int terminatedThreshold, ControllerContext shared) {
        var context = shared.of("pod-garbage-collector");
        this.context = context;
        garbage = new PodGcPlanner(terminatedThreshold);
        controller = context.controllers().controller("pod_garbage_collector", 1, this::sweep);
        pods = context.informers().of(Pod.class);
        nodes = context.informers().of(Node.class);
        pods.handle(InformerEventHandler.onAny(this::mayBeGarbage));
        nodes.handle(InformerEventHandler.onDeleted(last -> controller.queue().addAfter(SWEEP, GATHER)));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void mayBeGarbage(Pod pod) {
        var node = PodGcPlanner.node(pod);
        if (PodState.finished(pod)
                || (node.isEmpty()
                        ? OwnerReferences.terminating(pod)
                        : nodes.store().get(null, node) == null)) {
            controller.queue().addAfter(SWEEP, GATHER);
        }
    }

    private ReconcileResult sweep(String key) throws InterruptedException {
        var names =
                nodes.store().list().stream()
                        .map(node -> node.getMetadata().getName())
                        .collect(Collectors.toSet());
        var found =
                garbage.find(
                        List.copyOf(pods.store().list()),
                        names,
                        context.controllers().steadyClock().instant());
        var writes = new ArrayList<Callable<Pod>>();
        found.orphaned().stream()
                .filter(this::nodeIsReallyGone)
                .forEach(pod -> writes.add(() -> failAndDelete(pod)));
        Stream.concat(found.unscheduled().stream(), found.finished().stream())
                .forEach(pod -> writes.add(() -> delete(pod)));
        for (var result : context.writes().all(writes)) {
            if (result instanceof Result.Failed<Pod>(RuntimeException cause)) {
                throw cause;
            }
        }
        return found.nodesInQuarantine() ? ReconcileResult.again(PodGcPlanner.QUARANTINE) : ReconcileResult.done();
    }

    /** Asks the server: deleting the Pods of a Node that exists would lose work. */
    private boolean nodeIsReallyGone(Pod pod) {
        return context.client().nodes().withName(PodGcPlanner.node(pod)).get() == null;
    }

    private Pod failAndDelete(Pod pod) {
        if (!PodState.finished(pod)) {
            DisruptionTargetCondition.fail(
                    context.client(),
                    pod,
                    "DeletionByPodGC",
                    "PodGC: node no longer exists",
                    ApiTimestamps.seconds(context.clock().instant()));
        }
        return delete(pod);
    }

    /** Without grace: no agent is there to end it. */
    private Pod delete(Pod pod) {
        context.client().resource(pod).withGracePeriod(0).delete();
        return pod;
    }
}
