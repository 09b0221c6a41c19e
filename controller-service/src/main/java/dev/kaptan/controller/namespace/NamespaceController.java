package dev.kaptan.controller.namespace;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.Condition;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NamespaceCondition;

import java.time.Duration;
import java.util.List;

/** Reconciles terminating Namespaces. */
public final class NamespaceController implements ControlLoop {
    private static final int WORKERS = 4;
    private static final String FINALIZER = "kubernetes";

    /** The requeue delay if the remaining objects are expected to be gone immediately. */
    private static final Duration MIN_REQUEUE_DELAY = Duration.ofMillis(250);

    /**
     * The requeue delay while objects are still terminating. It is short because most Pods exit
     * well before their grace period ends.
     */
    private static final Duration MAX_REQUEUE_DELAY = Duration.ofSeconds(2);

    private final ControllerContext context;
    private final DynamicClient dynamic;
    private final DiscoveryClient discovery;
    private final Informer<Namespace> namespaces;
    private final Controller<String> controller;

    public NamespaceController(ControllerContext shared) {
        var context = shared.of("namespace-controller");
        this.context = context;
        dynamic = new DynamicClient(context.client());
        discovery = new DiscoveryClient(dynamic);
        controller = context.controllers().controller("namespace", WORKERS, this::reconcile);
        namespaces = context.informers().of(Namespace.class);
        namespaces.handle(
                InformerEventHandler.onAny(each -> {
                    if (OwnerReferences.isTerminating(each)) {
                        controller.queue().add(each.getMetadata().getName());
                    }
                }));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(String name) throws InterruptedException {
        var namespace = namespaces.store().get(new ObjectKey(null, name));
        if (namespace == null
                || !OwnerReferences.isTerminating(namespace)
                || !namespace.getSpec().getFinalizers().contains(FINALIZER)) {
            return ReconcileResult.done();
        }
        var deletionResult =
                new NamespacedResourcesDeleter(dynamic, name).remove(discovery.resources());
        var current = updateConditions(namespace, deletionResult);
        if (deletionResult.isEmpty()) {
            finalizeNamespace(current);
            return ReconcileResult.done();
        }
        return deletionResult.failures().isEmpty()
                ? ReconcileResult.requeueAfter(requeueDelay(deletionResult))
                : ReconcileResult.retry();
    }

    private static Duration requeueDelay(NamespaceDeletionResult deletionResult) {
        return deletionResult.estimatedWait().isZero() ? MIN_REQUEUE_DELAY : MAX_REQUEUE_DELAY;
    }

    private Namespace updateConditions(
            Namespace namespace, NamespaceDeletionResult deletionResult) {
        var before =
                namespace.getStatus().getConditions().stream()
                        .map(NamespaceController::read)
                        .toList();
        var now = ApiTimestamps.seconds(context.clock().instant());
        var after = NamespaceDeletionConditions.of(deletionResult, before, now);
        if (after.equals(before)) {
            return namespace;
        }
        var update =
                new NamespaceBuilder(namespace)
                        .editStatus()
                        .withPhase("Terminating")
                        .withConditions(after.stream().map(NamespaceController::write).toList())
                        .endStatus()
                        .build();
        return context.client().resource(update).updateStatus();
    }

    private static Condition read(NamespaceCondition condition) {
        return new Condition(
                condition.getType(),
                condition.getStatus(),
                condition.getReason(),
                condition.getMessage(),
                condition.getLastTransitionTime());
    }

    private static NamespaceCondition write(Condition condition) {
        return new NamespaceCondition(
                condition.lastTransitionTime(),
                condition.message(),
                condition.reason(),
                condition.status(),
                condition.type());
    }

    /** Removes the {@code kubernetes} finalizer through the finalize subresource. */
    private void finalizeNamespace(Namespace namespace) throws InterruptedException {
        List<String> others =
                namespace.getSpec().getFinalizers().stream()
                        .filter(each -> !each.equals(FINALIZER))
                        .toList();
        var update =
                new NamespaceBuilder(namespace).editSpec().withFinalizers(others).endSpec().build();
        dynamic.put(
                "/api/v1/namespaces/" + namespace.getMetadata().getName() + "/finalize",
                dynamic.json(update));
    }
}
