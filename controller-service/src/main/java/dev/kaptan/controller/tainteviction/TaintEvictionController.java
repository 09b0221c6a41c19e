package dev.kaptan.controller.tainteviction;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.DisruptionTargetCondition;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Evicts Pods from Nodes that have NoExecute taints, also those that are terminating. */
public final class TaintEvictionController implements ControlLoop {
    private static final int WORKERS = 8;

    private final ManagerContext context;
    private final Informer<Node> nodes;
    private final Informer<Pod> pods;
    private final Controller<ObjectKey> controller;

    /** The Pods that tolerate their Node's taints for a limited time. */
    private final Map<ObjectKey, FirstSeen> tolerating = new ConcurrentHashMap<>();

    private record FirstSeen(ObjectReference pod, Instant since) {}

    public TaintEvictionController(ManagerContext shared) {
        var context = shared.of("node-controller", "taint-eviction-controller");
        this.context = context;
        controller = context.controller("taint_eviction", WORKERS, Pod.class, this::reconcile);
        nodes = context.informers().of(Node.class);
        pods = context.informers().of(Pod.class).index(CacheIndex.podsByNode());
        nodes.handle(new NodeHandler());
        pods.handle(new PodHandler());
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var pod = pods.store().get(key);
        var node = pod == null ? null : nodes.store().get(null, nodeName(pod));
        if (pod == null || node == null || noExecute(node).isEmpty()) {
            cancel(key);
            return ReconcileResult.done();
        }
        var now = context.controllers().monotonicClock().instant();
        var known = tolerating.get(key);
        var since =
                known != null && known.pod().getUid().equals(pod.getMetadata().getUid())
                        ? known.since()
                        : now;
        var due = TaintEvictionDeadline.dueAt(pod, noExecute(node), since);
        if (due != null && due.isAfter(now)) {
            tolerating.put(key, new FirstSeen(ObjectReferences.to(pod), since));
            return ReconcileResult.requeueAfter(Duration.between(now, due));
        }
        if (due == null || !due.isAfter(since)) {
            cancel(key);
        }
        if (due != null) {
            evict(pod);
            tolerating.remove(key);
        }
        return ReconcileResult.done();
    }

    /** Reports that a Pod will not be evicted at the end of its toleration, if it was to be. */
    private void cancel(ObjectKey key) {
        var waiting = tolerating.remove(key);
        if (waiting != null) {
            context.events()
                    .record(
                            waiting.pod(),
                            EventType.NORMAL,
                            "TaintManagerEviction",
                            "Cancelling deletion of Pod " + key);
        }
    }

    private void evict(Pod pod) {
        context.events()
                .normal(
                        pod,
                        "TaintManagerEviction",
                        "Marking for deletion Pod " + ObjectKey.of(pod));
        DisruptionTargetCondition.mark(
                context.client(),
                pod,
                "DeletionByTaintManager",
                "Taint manager: deleting due to NoExecute taint",
                ApiTimestamps.seconds(context.clock().instant()));
        context.client().resource(pod).delete();
    }

    private static String nodeName(Pod pod) {
        return Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
    }

    private static List<Taint> noExecute(Node node) {
        return node.getSpec() == null
                ? List.of()
                : node.getSpec().getTaints().stream()
                        .filter(taint -> "NoExecute".equals(taint.getEffect()))
                        .toList();
    }

    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            if (!noExecute(node).isEmpty()) {
                enqueue(node);
            }
        }

        @Override
        public void updated(Node before, Node after) {
            if (!noExecute(before).equals(noExecute(after))) {
                enqueue(after);
            }
        }

        @Override
        public void deleted(Node last) {}

        private void enqueue(Node node) {
            pods.store()
                    .byIndex(CacheIndex.NODE, node.getMetadata().getName())
                    .forEach(pod -> controller.queue().add(ObjectKey.of(pod)));
        }
    }

    private final class PodHandler implements InformerEventHandler<Pod> {
        @Override
        public void added(Pod pod) {
            if (!nodeName(pod).isEmpty()) {
                enqueue(pod);
            }
        }

        @Override
        public void updated(Pod before, Pod after) {
            boolean assigned = !nodeName(before).equals(nodeName(after));
            if (assigned
                    || !before.getSpec()
                            .getTolerations()
                            .equals(after.getSpec().getTolerations())) {
                enqueue(after);
            }
        }

        @Override
        public void deleted(Pod last) {
            if (tolerating.containsKey(ObjectKey.of(last))) {
                controller.queue().add(ObjectKey.of(last));
            }
        }

        private void enqueue(Pod pod) {
            var node = nodes.store().get(null, nodeName(pod));
            if (node != null && !noExecute(node).isEmpty()) {
                controller.queue().add(ObjectKey.of(pod));
            }
        }
    }
}
