package dev.kaptan.controller.nodettl;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;

import java.util.List;

/** Writes the annotation {@code node.alpha.kubernetes.io/ttl}, like upstream's ttl controller. */
public final class NodeTtlController implements ControlLoop {
    private static final String ANNOTATION = "node.alpha.kubernetes.io/ttl";

    private record Range(int minNodes, int maxNodes, String seconds) {}

    /** The ranges overlap, so that a cluster at a boundary does not switch back and forth. */
    private static final List<Range> RANGES =
            List.of(
                    new Range(0, 100, "0"),
                    new Range(90, 500, "15"),
                    new Range(450, 1000, "30"),
                    new Range(900, 2000, "60"),
                    new Range(1800, Integer.MAX_VALUE, "300"));

    private final DynamicClient client;
    private final Informer<Node> nodes;
    private final Controller<ObjectKey> controller;

    public NodeTtlController(ManagerContext shared) {
        var context = shared.of("ttl-controller");
        client = new DynamicClient(context.client());
        controller = context.controller("ttlcontroller", 1, Node.class, this::reconcile);
        nodes = context.informers().of(Node.class);
        nodes.handle(
                InformerEventHandler.onAny(node -> controller.queue().add(ObjectKey.of(node))));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) throws InterruptedException {
        var node = nodes.store().get(key);
        if (node == null) {
            return ReconcileResult.done();
        }
        var annotations = node.getMetadata().getAnnotations();
        var allowed = allowedSeconds(nodes.store().list().size());
        if (annotations == null || !allowed.contains(annotations.getOrDefault(ANNOTATION, ""))) {
            client.mergePatch(
                    "/api/v1/nodes/" + PathSegments.encode(key.name()),
                    "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
                            .formatted(ANNOTATION, allowed.getFirst()));
        }
        return ReconcileResult.done();
    }

    private static List<String> allowedSeconds(int nodes) {
        return RANGES.stream()
                .filter(range -> range.minNodes() <= nodes && nodes <= range.maxNodes())
                .map(Range::seconds)
                .toList();
    }
}
