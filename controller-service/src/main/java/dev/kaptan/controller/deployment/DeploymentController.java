package dev.kaptan.controller.deployment;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.ownership.ControllerRefManager;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;

import java.util.List;

/** Reconciles Deployments: claims ReplicaSets, then computes and executes a plan. */
public final class DeploymentController implements ControlLoop {
    private static final int WORKERS = 8;

    private final ManagerContext context;
    private final Informer<Deployment> deployments;
    private final Informer<ReplicaSet> sets;
    private final Informer<Pod> pods;
    private final ControllerRefManager<ReplicaSet> refManager;
    private final Controller<ObjectKey> controller;

    public DeploymentController(ManagerContext shared) {
        var context = shared.of("deployment-controller");
        this.context = context;
        controller = context.controller("deployment", WORKERS, Deployment.class, this::reconcile);
        deployments = context.informers().of(Deployment.class);
        sets = context.informers().of(ReplicaSet.class);
        refManager = new ControllerRefManager<>(context.client(), sets);
        pods = context.informers().of(Pod.class).index(CacheIndex.byController());
        deployments.handle(
                InformerEventHandler.onAny(each -> controller.queue().add(ObjectKey.of(each))));
        sets.handle(new ReplicaSetHandler());
        pods.handle(InformerEventHandler.onDeleted(this::onPodDeleted));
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
        var deployment = deployments.store().get(key);
        if (deployment == null) {
            return ReconcileResult.done();
        }
        var selector = deployment.getSpec().getSelector();
        if (LabelSelectors.isEmpty(selector)) {
            context.events()
                    .warning(
                            deployment,
                            "SelectingAll",
                            "This deployment is selecting all pods. A non-empty selector is"
                                    + " required.");
            return ReconcileResult.done();
        }
        var owned = refManager.claim(deployment, selector);
        var deploymentSnapshot =
                DeploymentSnapshot.of(deployment, owned, podsOf(owned), context.clock().instant());
        var plan = DeploymentPlanner.plan(deploymentSnapshot);
        new DeploymentStepExecutor(context.client(), context.events(), deploymentSnapshot)
                .execute(plan.steps());
        return plan.requeueAfter() == null
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(plan.requeueAfter());
    }

    private List<Pod> podsOf(List<ReplicaSet> owned) {
        return owned.stream()
                .flatMap(set ->
                        pods
                                .store()
                                .byIndex(CacheIndex.CONTROLLER, set.getMetadata().getUid())
                                .stream())
                .toList();
    }

    private final class ReplicaSetHandler implements InformerEventHandler<ReplicaSet> {
        @Override
        public void added(ReplicaSet set) {
            enqueueOwner(set);
        }

        @Override
        public void updated(ReplicaSet before, ReplicaSet after) {
            enqueueOwner(before);
            enqueueOwner(after);
        }

        @Override
        public void deleted(ReplicaSet last) {
            enqueueOwner(last);
        }

        private void enqueueOwner(ReplicaSet set) {
            var namespace = set.getMetadata().getNamespace();
            var owner = OwnerReferences.controllerOf(set);
            if (owner != null) {
                if (owner.getKind().equals("Deployment")) {
                    controller.queue().add(new ObjectKey(namespace, owner.getName()));
                }
                return;
            }
            for (var deployment : deployments.store().inNamespace(namespace)) {
                if (LabelSelectors.matches(
                        deployment.getSpec().getSelector(), set.getMetadata().getLabels())) {
                    controller.queue().add(ObjectKey.of(deployment));
                }
            }
        }
    }

    /**
     * Enqueues the Pod's Deployment, because the Recreate strategy waits for old Pods to be
     * deleted.
     */
    private void onPodDeleted(Pod last) {
        var namespace = last.getMetadata().getNamespace();
        var owner = OwnerReferences.controllerOf(last);
        if (owner == null || !owner.getKind().equals("ReplicaSet")) {
            return;
        }
        var set = sets.store().get(namespace, owner.getName());
        var deployment = set == null ? null : OwnerReferences.controllerOf(set);
        if (deployment != null && deployment.getKind().equals("Deployment")) {
            controller.queue().add(new ObjectKey(namespace, deployment.getName()));
        }
    }
}
