package dev.kaptan.controller.nodelifecycle;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * The loop over Nodes. It sleeps until the earliest moment at which a Node would count as lost; a
 * heartbeat only notes the time.
 */
public final class NodeLifecycleController implements ControlLoop {
    private static final int WORKERS = 4;

    private final ControllerContext context;
    private final Duration grace;
    private final ZoneEvictionQueue turns;
    private final NodeHeartbeatTracker heartbeats;
    private final Informer<Node> nodes;
    private final PodNotReadyMarker unreadyPods;
    private final Controller<String> controller;

    /**
     * @param grace how long a Node may be silent
     * @param rates at which lost Nodes lose their Pods
     * @param heartbeats what is known of the Nodes already
     */
    public NodeLifecycleController(
            Duration grace, EvictionRates rates, NodeHeartbeatTracker heartbeats, ControllerContext shared) {
        var context = shared.of("node-controller");
        this.context = context;
        this.turns = new ZoneEvictionQueue(rates);
        this.grace = grace;
        this.heartbeats = heartbeats;
        controller = context.controllers().controller("node_lifecycle", WORKERS, this::reconcile);
        nodes = context.informers().of(Node.class);
        var leases = context.informers().of(Lease.class);
        var pods = context.informers().of(Pod.class).index(CacheIndex.podsByNode());
        unreadyPods = new PodNotReadyMarker(context, pods.store());
        nodes.handle(new NodeHandler());
        leases.handle(InformerEventHandler.onAny(lease -> heartbeats.saw(lease, now())));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    /** By a clock that nobody sets: one that jumps ahead must not lose every Node. */
    private Instant now() {
        return context.controllers().steadyClock().instant();
    }

    private ReconcileResult reconcile(String name) throws InterruptedException {
        var node = nodes.store().get(new ObjectKey(null, name));
        if (node == null) {
            heartbeats.forget(name);
            return ReconcileResult.done();
        }
        var left = Duration.between(now(), heartbeats.lastSeen(name, now()).plus(grace));
        var current = left.isPositive() ? node : silence(node);
        var turn = turns.of(current, nodes.store().list(), now());
        taint(current, turn.evicts());
        unreadyPods.follow(current);
        if (turn.again().isZero()) {
            return left.isPositive() ? ReconcileResult.again(left) : ReconcileResult.done();
        }
        boolean sooner = left.isPositive() && left.compareTo(turn.again()) < 0;
        return ReconcileResult.again(sooner ? left : turn.again());
    }

    private Node silence(Node node) {
        var unknown = UnknownNodeConditions.unknown(node, timestamp());
        if (unknown == null) {
            return node;
        }
        var name = node.getMetadata().getName();
        var written = context.client().resource(unknown).updateStatus();
        context.events()
                .normal(node, "NodeNotReady", "Node " + name + " status is now: NodeNotReady");
        return written;
    }

    private String timestamp() {
        return ApiTimestamps.seconds(context.clock().instant());
    }

    private void taint(Node node, boolean evicts) {
        var taints = NodeTaints.of(node, timestamp(), evicts);
        if (!taints.equals(NodeTaints.present(node))) {
            context.client()
                    .resource(
                            new NodeBuilder(node)
                                    .editOrNewSpec()
                                    .withTaints(taints)
                                    .endSpec()
                                    .build())
                    .update();
        }
    }

    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            var name = node.getMetadata().getName();
            heartbeats.listed(name, now());
            context.events()
                    .normal(
                            node,
                            "RegisteredNode",
                            "Node %s event: Registered Node %s in Controller"
                                    .formatted(name, name));
            controller.queue().add(name);
        }

        @Override
        public void updated(Node before, Node after) {
            var name = after.getMetadata().getName();
            if (isReport(before, after)) {
                heartbeats.reported(name, now());
            }
            controller.queue().add(name);
        }

        @Override
        public void deleted(Node last) {
            controller.queue().add(last.getMetadata().getName());
        }

        /** An agent's status report is a sign of life as well; this controller's own is not. */
        private static boolean isReport(Node before, Node after) {
            var old = NodeTaints.condition(before, "Ready");
            var ready = NodeTaints.condition(after, "Ready");
            return ready != null
                    && !"Unknown".equals(ready.getStatus())
                    && (old == null
                            || !Objects.equals(
                                    old.getLastHeartbeatTime(), ready.getLastHeartbeatTime()));
        }
    }
}
