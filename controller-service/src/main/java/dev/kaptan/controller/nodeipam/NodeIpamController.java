package dev.kaptan.controller.nodeipam;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Assigns Pod CIDRs to Nodes. Uses one worker, because two could assign the same CIDR. */
public final class NodeIpamController implements ControlLoop {
    private static final String BY_POD_CIDR = "podCIDR";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final ManagerContext context;
    private final List<NodeCidrAllocator> ranges;
    private final Informer<Node> nodes;
    private final Controller<String> controller;

    /**
     * CIDRs that are assigned but may not be in the informer cache yet. Accessed only by the single
     * worker.
     */
    private final Map<String, List<String>> assigned = new HashMap<>();

    /**
     * Creates a controller that allocates each Node a Pod CIDR from each of {@code clusterCidrs}.
     */
    public NodeIpamController(List<IpPrefix> clusterCidrs, ManagerContext shared) {
        var context = shared.of("node-controller", "cidrAllocator");
        this.context = context;
        ranges = clusterCidrs.stream().map(NodeCidrAllocator::new).toList();
        controller = context.clusterScopedController("node_ipam", 1, Node.class, this::reconcile);
        nodes =
                context.informers()
                        .of(Node.class)
                        .index(
                                new CacheIndex<>(
                                        BY_POD_CIDR,
                                        node ->
                                                hasPodCidr(node)
                                                        ? node.getSpec().getPodCIDRs()
                                                        : List.<String>of()));
        nodes.handle(new NodeHandler());
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(String name) {
        var node = nodes.store().get(new ObjectKey(null, name));
        if (node == null || hasPodCidr(node)) {
            assigned.remove(name);
            return ReconcileResult.done();
        }
        var cidrs = assigned.containsKey(name) ? assigned.get(name) : nextFree();
        if (cidrs.size() < ranges.size()) {
            context.events()
                    .normal(
                            node,
                            "CIDRNotAvailable",
                            "Node " + name + " status is now: CIDRNotAvailable");
            return ReconcileResult.retry();
        }
        assigned.put(name, cidrs);
        context.client()
                .resource(node)
                .patch(
                        MERGE,
                        "{\"spec\":{\"podCIDR\":\"%s\",\"podCIDRs\":[\"%s\"]}}"
                                .formatted(cidrs.getFirst(), String.join("\",\"", cidrs)));
        return ReconcileResult.done();
    }

    /** Returns a free CIDR of each family that has one. */
    private List<String> nextFree() {
        Predicate<String> taken =
                cidr ->
                        assigned.values().stream().anyMatch(cidrs -> cidrs.contains(cidr))
                                || !nodes.store().byIndex(BY_POD_CIDR, cidr).isEmpty();
        return ranges.stream().flatMap(range -> Stream.ofNullable(range.nextFree(taken))).toList();
    }

    private static boolean hasPodCidr(Node node) {
        var range = node.getSpec() == null ? null : node.getSpec().getPodCIDR();
        return range != null && !range.isEmpty();
    }

    /** Heartbeats update Nodes constantly, so only Nodes without a Pod CIDR are enqueued. */
    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            if (!hasPodCidr(node)) {
                controller.queue().add(node.getMetadata().getName());
            }
        }

        @Override
        public void updated(Node before, Node after) {
            if (!hasPodCidr(after) || !hasPodCidr(before)) {
                controller.queue().add(after.getMetadata().getName());
            }
        }

        @Override
        public void deleted(Node last) {
            controller.queue().add(last.getMetadata().getName());
        }
    }
}
