package dev.kaptan.controller.replicas;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.ownership.OwnedPodTracker;
import dev.kaptan.controller.ownership.OwnedPodTracker.OwnerKind;
import dev.kaptan.controller.ownership.PodControl;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Reconciles ReplicaSets or ReplicationControllers: claims Pods, plans and executes a step, and
 * writes the status.
 */
public final class ReplicaController<T extends HasMetadata> implements ControlLoop {
    private static final int WORKERS = 8;

    private final ReplicaOwnerAdapter<T> kind;
    private final ManagerContext context;
    private final InstantSource clock;
    private final Informer<T> owners;
    private final OwnedPodTracker<T> pods;
    private final Controller<ObjectKey> controller;

    /** Creates the ReplicaSet controller. */
    public static ControlLoop ofReplicaSets(ManagerContext context) {
        return new ReplicaController<>(
                new ReplicaSetAdapter(), "replicaset", context.of("replicaset-controller"));
    }

    /** Creates the ReplicationController controller. */
    public static ControlLoop ofReplicationControllers(ManagerContext context) {
        return new ReplicaController<>(
                new ReplicationControllerAdapter(),
                "replicationmanager",
                context.of("replication-controller"));
    }

    private ReplicaController(ReplicaOwnerAdapter<T> kind, String name, ManagerContext context) {
        this.kind = kind;
        this.context = context;
        clock = context.clock();
        controller = context.controller(name, WORKERS, kind.type(), this::reconcile);
        owners = context.informers().of(kind.type()).index(CacheIndex.byController());
        pods =
                new OwnedPodTracker<>(
                        context,
                        OwnerKind.withDefaults(kind.type(), owner -> kind.view(owner).selector()),
                        controller.queue());
        owners.handle(
                InformerEventHandler.onAny(owner -> controller.queue().add(ObjectKey.of(owner))));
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
        var object = owners.store().get(key);
        if (object == null) {
            pods.removeExpectations(key);
            return ReconcileResult.done();
        }
        var owner = kind.view(object);
        // Check expectations before listing Pods, so that the list includes every observed
        // creation.
        boolean settled = pods.expectationsSatisfied(key);
        var owned = pods.claim(object);
        if (!settled) {
            var status = ReplicaPlanner.status(owner, owned, null, clock.instant());
            return updateStatus(
                    object, owner, owned, status.asOf(owner.status().observedGeneration()));
        }
        var step = ReplicaPlanner.plan(owner, owned, related(owner, owned), clock.instant());
        var failure = execute(owner, step);
        var left = withoutDeletedPods(owned, step);
        var status = ReplicaPlanner.status(owner, left, failure, clock.instant());
        var reconcileResult = updateStatus(object, owner, left, status);
        if (failure != null) {
            throw failure.cause();
        }
        return reconcileResult;
    }

    /**
     * Returns the owner's Pods except those that the step deletes, so that the status reflects the
     * step before the informer cache does.
     */
    private static List<Pod> withoutDeletedPods(List<Pod> owned, ReplicaScalingStep step) {
        if (!(step instanceof ReplicaScalingStep.DeletePods(List<Pod> victims))) {
            return owned;
        }
        var left = new ArrayList<>(owned);
        left.removeAll(victims);
        return left;
    }

    private @Nullable ReplicaFailure execute(ReplicaOwner owner, ReplicaScalingStep step)
            throws InterruptedException {
        return switch (step) {
            case ReplicaScalingStep.CreatePods(int count) -> {
                var pod = PodControl.podOf(owner.object(), owner.template());
                var written = pods.writer().create(owner.object(), Collections.nCopies(count, pod));
                yield ReplicaFailure.of("FailedCreate", written.failure());
            }
            case ReplicaScalingStep.DeletePods(List<Pod> victims) ->
                    ReplicaFailure.of(
                            "FailedDelete",
                            pods.writer().delete(owner.object(), victims).failure());
            case ReplicaScalingStep.NoAction nothing -> null;
        };
    }

    private List<Pod> related(ReplicaOwner owner, List<Pod> owned) {
        var controller = OwnerReferences.controllerOf(owner.object());
        if (controller == null) {
            return owned;
        }
        return owners.store().byIndex(CacheIndex.CONTROLLER, controller.getUid()).stream()
                .flatMap(sibling -> pods.of(sibling).stream())
                .toList();
    }

    private ReconcileResult updateStatus(
            T object, ReplicaOwner owner, List<Pod> owned, ReplicaStatus status) {
        if (!status.equals(owner.status())) {
            kind.updateStatus(context.client(), object, status);
        }
        var wait = ReplicaPlanner.requeueAfter(owner, owned, clock.instant());
        return wait == null ? ReconcileResult.done() : ReconcileResult.requeueAfter(wait);
    }
}
