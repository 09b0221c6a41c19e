package dev.kaptan.controller.statefulset;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.ownership.OwnedPodTracker;
import dev.kaptan.controller.ownership.PodWriteResult;
import dev.kaptan.controller.pods.FailedPodBackoff;
import dev.kaptan.controller.pods.RejectedPodBackoff;
import dev.kaptan.controller.revisions.ControllerRevisionHistory;
import dev.kaptan.controller.revisions.ControllerRevisions;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reconciles StatefulSets: adopts Pods and ControllerRevisions, then computes and executes a plan.
 */
public final class StatefulSetController implements ControlLoop {
    private static final int WORKERS = 8;

    private final ManagerContext context;
    private final Informer<StatefulSet> sets;
    private final OwnedPodTracker<StatefulSet> pods;
    private final ControllerRevisionHistory history;
    private final StatefulSetPvcControl claims;
    private final StatefulSetEventMessages messages;
    private final FailedPodBackoff rejectedPodBackoff = new FailedPodBackoff();
    private final Controller<ObjectKey> controller;

    public StatefulSetController(ManagerContext shared) {
        var context = shared.of("statefulset-controller");
        this.context = context;
        controller = context.controller("statefulset", WORKERS, StatefulSet.class, this::reconcile);
        sets = context.informers().of(StatefulSet.class);
        history = new ControllerRevisionHistory(context, ControllerRevisions.HASH);
        messages = new StatefulSetEventMessages(context.release());
        claims = new StatefulSetPvcControl(context, messages);
        pods =
                new OwnedPodTracker<>(
                        context,
                        new OwnedPodTracker.OwnerKind<>(
                                StatefulSet.class,
                                set -> set.getSpec().getSelector(),
                                null,
                                messages),
                        controller.queue());
        sets.handle(InformerEventHandler.onAny(set -> controller.queue().add(ObjectKey.of(set))));
        history.onChange("StatefulSet", controller.queue());
        context.informers()
                .of(PersistentVolumeClaim.class)
                .handle(InformerEventHandler.onDeleted(this::onClaimDeleted));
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
        var set = sets.store().get(key);
        if (set == null) {
            pods.removeExpectations(key);
            return ReconcileResult.done();
        }
        var selector = set.getSpec().getSelector();
        // Skip a terminating StatefulSet. Re-adopting its orphaned PVCs would delete their data,
        // and recreating its ControllerRevision would restart its Pods later.
        if (LabelSelectors.isEmpty(selector) || OwnerReferences.isTerminating(set)) {
            return ReconcileResult.done();
        }
        boolean settled = pods.expectationsSatisfied(key);
        var owned =
                pods.claim(set, pod -> PodOrdinal.of(set, pod) != PodOrdinal.NONE).stream()
                        .filter(pod -> PodOrdinal.of(set, pod) != PodOrdinal.NONE)
                        .toList();
        var known = history.claim(set, selector);
        var before = set.getStatus() == null ? new StatefulSetStatus() : set.getStatus();
        var newest =
                history.ensureUpdateRevision(
                        set, set.getSpec().getTemplate(), known, before.getCollisionCount());
        var update = newest.revision();
        var current =
                known.stream()
                        .filter(each -> name(each).equals(before.getCurrentRevision()))
                        .findFirst()
                        .orElse(update);
        var state =
                new StatefulSetSyncState(
                        set, owned, name(current), name(update), context.clock().instant());
        var plan = withBackoff(StatefulSetPlanner.plan(state), state);
        var status = plan.status();
        status.setCollisionCount(newest.collisions());
        var writeResult = settled ? tryExecute(state, plan, current) : PodWriteResult.empty();
        if (!status.equals(before)) {
            context.client()
                    .resource(new StatefulSetBuilder(set).withStatus(status).build())
                    .updateStatus();
        }
        history.truncate(
                known,
                liveRevisions(state),
                StatefulSetSyncState.orDefault(set.getSpec().getRevisionHistoryLimit(), 10));
        if (writeResult.failure() != null) {
            throw writeResult.failure();
        }
        return plan.requeueAfter() == null
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(plan.requeueAfter());
    }

    /** Applies exponential backoff to the replacement of Pods that their node rejected. */
    private StatefulSetPlan withBackoff(StatefulSetPlan plan, StatefulSetSyncState state) {
        var delete = new ArrayList<Pod>();
        var wait = plan.requeueAfter();
        for (var pod : plan.delete()) {
            var left =
                    RejectedPodBackoff.isRejected(pod)
                            ? rejectedPodBackoff.remaining(
                                    state.set(), pod.getMetadata().getName(), state.now())
                            : Duration.ZERO;
            if (left.isZero()) {
                delete.add(pod);
            } else if (wait == null || left.compareTo(wait) < 0) {
                wait = left;
            }
        }
        return new StatefulSetPlan(delete, plan.create(), plan.status(), wait);
    }

    private static String name(ControllerRevision revision) {
        return revision.getMetadata().getName();
    }

    private static Set<String> liveRevisions(StatefulSetSyncState state) {
        var live = new HashSet<String>(List.of(state.current(), state.update()));
        state.pods().forEach(pod -> live.add(StatefulSetSyncState.revision(pod)));
        return live;
    }

    /** Returns a failure instead of throwing it, so that the status is written all the same. */
    private PodWriteResult tryExecute(
            StatefulSetSyncState state, StatefulSetPlan plan, ControllerRevision current)
            throws InterruptedException {
        try {
            return execute(state, plan, current);
        } catch (KubernetesClientException rejected) {
            return new PodWriteResult(List.of(), rejected);
        }
    }

    private PodWriteResult execute(
            StatefulSetSyncState state, StatefulSetPlan plan, ControllerRevision current)
            throws InterruptedException {
        var set = state.set();
        for (var pod : state.pods()) {
            boolean claimsChanged = claims.applyRetentionPolicy(state, pod);
            boolean relabelled = ensureIdentityLabels(set, pod);
            if (relabelled || (claimsChanged && state.isInRange(PodOrdinal.of(set, pod)))) {
                context.events()
                        .normal(
                                set,
                                "SuccessfulUpdate",
                                messages.updated(set, pod.getMetadata().getName()));
            }
        }
        if (!plan.delete().isEmpty()) {
            return pods.writer().delete(set, plan.delete());
        }
        claims.recreateMissingClaims(state);
        var desired =
                plan.create().stream()
                        .filter(ordinal -> claims.ensureClaims(set, ordinal))
                        .map(ordinal -> {
                            var name = state.revisionFor(ordinal);
                            var template =
                                    name.equals(state.update())
                                            ? set.getSpec().getTemplate()
                                            : history.template(current);
                            return StatefulSetPodFactory.build(set, template, name, ordinal);
                        })
                        .toList();
        return pods.writer().create(set, desired);
    }

    /** Adds the pod-name and pod-index labels if a Pod lacks them; returns whether it did. */
    private boolean ensureIdentityLabels(StatefulSet set, Pod pod) {
        var desired =
                StatefulSetPodFactory.identity(
                        pod.getMetadata().getName(), PodOrdinal.of(set, pod));
        var labels = pod.getMetadata().getLabels();
        if (labels != null && labels.entrySet().containsAll(desired.entrySet())) {
            return false;
        }
        context.client()
                .resource(
                        new PodBuilder(pod)
                                .editMetadata()
                                .addToLabels(desired)
                                .endMetadata()
                                .build())
                .update();
        return true;
    }

    /** Enqueues the StatefulSets that may be unable to recreate a Pod until this claim is gone. */
    private void onClaimDeleted(PersistentVolumeClaim last) {
        for (var set : sets.store().inNamespace(last.getMetadata().getNamespace())) {
            if (!set.getSpec().getVolumeClaimTemplates().isEmpty()
                    && last.getMetadata()
                            .getName()
                            .contains("-" + set.getMetadata().getName() + "-")) {
                controller.queue().add(ObjectKey.of(set));
            }
        }
    }
}
