package dev.kaptan.controller.nodelifecycle;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Reconciles the conditions and taints of Nodes. Each Node is requeued for the end of its grace
 * period, so heartbeats do not trigger syncs.
 */
public final class NodeLifecycleController implements ControlLoop {
    private static final int WORKERS = 4;

    private final ManagerContext context;
    private final Duration grace;
    private final ZoneEvictionRateLimiter evictionQueue;
    private final NodeHeartbeatTracker heartbeats;
    private final Predicate<String> simulated;
    private final Informer<Node> nodes;
    private final PodNotReadyMarker readyMarker;
    private final Controller<String> controller;

    /**
     * Creates the controller.
     *
     * @param grace how long a Node may go without a heartbeat
     * @param rates the rates at which Pods are evicted from NotReady Nodes
     * @param heartbeats the heartbeats observed so far
     * @param simulated tests by its name whether a Node needs no heartbeats
     */
    public NodeLifecycleController(
            Duration grace,
            EvictionRates rates,
            NodeHeartbeatTracker heartbeats,
            Predicate<String> simulated,
            ManagerContext shared) {
        this.simulated = simulated;
        var context = shared.of("node-controller");
        this.context = context;
        this.evictionQueue = new ZoneEvictionRateLimiter(rates);
        this.grace = grace;
        this.heartbeats = heartbeats;
        controller =
                context.clusterScopedController(
                        "node_lifecycle", WORKERS, Node.class, this::reconcile);
        nodes = context.informers().of(Node.class);
        var leases = context.informers().of(Lease.class);
        var pods = context.informers().of(Pod.class).index(CacheIndex.podsByNode());
        readyMarker = new PodNotReadyMarker(context, pods.store());
        nodes.handle(new NodeHandler());
        leases.handle(InformerEventHandler.onAny(lease -> heartbeats.observeLease(lease, now())));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    /** Returns monotonic time, so that a clock jump does not mark every Node as unreachable. */
    private Instant now() {
        return context.controllers().monotonicClock().instant();
    }

    private ReconcileResult reconcile(String name) throws InterruptedException {
        var node = nodes.store().get(new ObjectKey(null, name));
        if (node == null) {
            heartbeats.remove(name);
            return ReconcileResult.done();
        }
        boolean monitored = !simulated.test(name);
        var left = monitored ? graceLeft(node) : Duration.ZERO;
        var current = left.isPositive() || !monitored ? node : markUnknown(node);
        var decision = evictionQueue.decide(current, nodes.store().list(), now());
        updateTaintsAndLabels(current, decision.evicts());
        readyMarker.markPodsOn(current);
        if (decision.requeueAfter().isZero()) {
            return left.isPositive() ? ReconcileResult.requeueAfter(left) : ReconcileResult.done();
        }
        boolean sooner = left.isPositive() && left.compareTo(decision.requeueAfter()) < 0;
        return ReconcileResult.requeueAfter(sooner ? left : decision.requeueAfter());
    }

    /** Reads the Lease before it gives a Node up, because the informer cache may be behind. */
    private Duration graceLeft(Node node) {
        var name = node.getMetadata().getName();
        if (!heartbeats.lastSeen(name, now()).plus(grace).isAfter(now())
                && UnknownNodeConditions.unknown(node, timestamp()) != null) {
            var lease =
                    context.client()
                            .leases()
                            .inNamespace(NodeHeartbeatTracker.LEASES)
                            .withName(name)
                            .get();
            if (lease != null) {
                heartbeats.observeLease(lease, now());
            }
        }
        return Duration.between(now(), heartbeats.lastSeen(name, now()).plus(grace));
    }

    private Node markUnknown(Node node) {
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

    private void updateTaintsAndLabels(Node node, boolean evicts) {
        var taints = NodeConditionTaints.of(node, timestamp(), evicts);
        var labels = outdatedBetaLabels(node);
        if (!taints.equals(NodeConditionTaints.currentTaints(node)) || !labels.isEmpty()) {
            context.client()
                    .resource(
                            new NodeBuilder(node)
                                    .editMetadata()
                                    .addToLabels(labels)
                                    .endMetadata()
                                    .editOrNewSpec()
                                    .withTaints(taints)
                                    .endSpec()
                                    .build())
                    .update();
        }
    }

    /** Returns the deprecated labels that do not have the value of their successors. */
    private static Map<String, String> outdatedBetaLabels(Node node) {
        Map<String, String> labels =
                Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
        var outdated = new HashMap<String, String>();
        for (var label : List.of("kubernetes.io/os", "kubernetes.io/arch")) {
            var value = labels.get(label);
            if (value != null && !value.equals(labels.get("beta." + label))) {
                outdated.put("beta." + label, value);
            }
        }
        return outdated;
    }

    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            var name = node.getMetadata().getName();
            heartbeats.observeNode(name, now());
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
            if (isAgentReport(before, after)) {
                heartbeats.observeStatusUpdate(name, now());
            }

            controller.queue().add(name);
        }

        @Override
        public void deleted(Node last) {
            var name = last.getMetadata().getName();
            context.events()
                    .normal(
                            last,
                            "RemovingNode",
                            "Node %s event: Removing Node %s from Controller"
                                    .formatted(name, name));
            controller.queue().add(name);
        }

        /**
         * Returns whether the node agent, rather than this controller, wrote the status update.
         * Such an update counts as a heartbeat.
         */
        private static boolean isAgentReport(Node before, Node after) {
            var old = NodeConditionTaints.condition(before, "Ready");
            var ready = NodeConditionTaints.condition(after, "Ready");
            return ready != null
                    && !"Unknown".equals(ready.getStatus())
                    && (old == null
                            || !Objects.equals(
                                    old.getLastHeartbeatTime(), ready.getLastHeartbeatTime()));
        }
    }
}
