package dev.kaptan.controller.namespace;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.Condition;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.loop.ParallelWriteExecutor;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NamespaceCondition;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reconciles terminating Namespaces. */
public final class NamespaceController implements ControlLoop {
    private static final int WORKERS = 10;
    private static final int CONCURRENT_REQUESTS = 16;
    private static final String FINALIZER = "kubernetes";

    private static final Duration MIN_REQUEUE_DELAY = Duration.ofMillis(250);
    private static final Duration MAX_REQUEUE_DELAY = Duration.ofSeconds(30);

    /** The back-off adds at most this fraction to the time that a namespace waits anyway. */
    private static final int REQUEUE_DELAY_DIVISOR = 4;

    /**
     * The last attempt to empty a namespace.
     *
     * @param since when the result last changed, on the monotonic clock
     */
    private record Attempt(String uid, NamespaceDeletionResult result, Instant since) {}

    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    /** Not the executor of the other controllers, whose writes must not wait for deletions. */
    private final ParallelWriteExecutor requests = new ParallelWriteExecutor(CONCURRENT_REQUESTS);

    private final ManagerContext context;
    private final DynamicClient dynamic;
    private final DiscoveryClient discovery;
    private final Informer<Namespace> namespaces;
    private final Controller<String> controller;

    /**
     * @param servesPods whether the API server has Pods, whose termination a deletion waits for
     */
    public NamespaceController(ManagerContext shared, boolean servesPods) {
        var context = shared.of("namespace-controller");
        this.context = context;
        dynamic = new DynamicClient(context.client());
        discovery = new DiscoveryClient(dynamic);
        controller =
                context.clusterScopedController(
                        "namespace", WORKERS, Namespace.class, this::reconcile);
        namespaces = context.informers().of(Namespace.class);
        namespaces.handle(
                InformerEventHandler.onAny(each -> {
                    if (OwnerReferences.isTerminating(each)) {
                        controller.queue().add(each.getMetadata().getName());
                    }
                }));
        if (servesPods) {
            var pods = context.informers().of(Pod.class);
            pods.handle(
                    InformerEventHandler.onDeleted(
                            pod -> onPodDeleted(pod.getMetadata().getNamespace(), pods.store())));
        }
    }

    /** Continues without back-off once the last Pod of a terminating namespace is gone. */
    private void onPodDeleted(String name, Store<Pod> pods) {
        var namespace = namespaces.store().get(new ObjectKey(null, name));
        if (namespace != null
                && OwnerReferences.isTerminating(namespace)
                && pods.inNamespace(name).isEmpty()) {
            controller.queue().add(name);
        }
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
        requests.close();
    }

    private ReconcileResult reconcile(String name) throws InterruptedException {
        var namespace = namespaces.store().get(new ObjectKey(null, name));
        if (namespace == null
                || !OwnerReferences.isTerminating(namespace)
                || !namespace.getSpec().getFinalizers().contains(FINALIZER)) {
            attempts.remove(name);
            return ReconcileResult.done();
        }
        var attempt = attempt(namespace);
        var current = updateConditions(namespace, attempt.result());
        if (attempt.result().isEmpty()) {
            finalizeNamespace(current);
            return ReconcileResult.done();
        }
        return attempt.result().failures().isEmpty()
                ? ReconcileResult.requeueAfter(requeueDelay(attempt))
                : ReconcileResult.retry();
    }

    private Attempt attempt(Namespace namespace) throws InterruptedException {
        var name = namespace.getMetadata().getName();
        var uid = namespace.getMetadata().getUid();
        var last = attempts.get(name);
        var earlier = last != null && last.uid().equals(uid) ? last.result() : null;
        var result = removeContent(name, earlier);
        var attempt =
                last != null && result.equals(earlier) ? last : new Attempt(uid, result, now());
        attempts.put(name, attempt);
        return attempt;
    }

    /** Checks the resources that were not empty, and all resources once those are. */
    private NamespaceDeletionResult removeContent(
            String name, @Nullable NamespaceDeletionResult earlier) throws InterruptedException {
        var deleter = new NamespacedResourcesDeleter(dynamic, requests, name);
        if (earlier != null && earlier.failures().isEmpty() && earlier.undiscovered().isEmpty()) {
            var result = deleter.removeRemaining(earlier);
            if (!result.isEmpty()) {
                return result;
            }
        }
        return deleter.removeAll(discovery.resources());
    }

    private Duration requeueDelay(Attempt attempt) {
        long millis = Duration.between(attempt.since(), now()).toMillis() / REQUEUE_DELAY_DIVISOR;
        return Duration.ofMillis(
                Math.clamp(millis, MIN_REQUEUE_DELAY.toMillis(), MAX_REQUEUE_DELAY.toMillis()));
    }

    private Instant now() {
        return context.controllers().monotonicClock().instant();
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
