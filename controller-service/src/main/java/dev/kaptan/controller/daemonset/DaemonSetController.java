package dev.kaptan.controller.daemonset;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.ownership.OwnedPodTracker;
import dev.kaptan.controller.ownership.PodWriteResult;
import dev.kaptan.controller.pods.FailedPodBackoff;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.revisions.ControllerRevisionHistory;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Reconciles DaemonSets: claims Pods and ControllerRevisions, then computes and executes a plan.
 */
public final class DaemonSetController implements ControlLoop {
    private static final int WORKERS = 4;

    /** The maximum number of Pods created per sync (upstream's BurstReplicas). */
    private static final int BURST = 250;

    private final ManagerContext context;
    private final Informer<DaemonSet> sets;
    private final Informer<Node> nodes;
    private final OwnedPodTracker<DaemonSet> pods;
    private final ControllerRevisionHistory history;
    private final FailedPodBackoff failed = new FailedPodBackoff();
    private final Controller<ObjectKey> controller;

    public DaemonSetController(ManagerContext shared) {
        var context = shared.of("daemon-set-controller", "daemonset-controller");
        this.context = context;
        controller = context.controller("daemonset", WORKERS, DaemonSet.class, this::reconcile);
        sets = context.informers().of(DaemonSet.class);
        nodes = context.informers().of(Node.class);
        history = new ControllerRevisionHistory(context, DaemonPodFactory.HASH);
        pods =
                new OwnedPodTracker<>(
                        context,
                        OwnedPodTracker.OwnerKind.withDefaults(
                                DaemonSet.class, set -> set.getSpec().getSelector()),
                        controller.queue());
        sets.handle(InformerEventHandler.onAny(set -> controller.queue().add(ObjectKey.of(set))));
        nodes.handle(new NodeHandler());
        history.onChange("DaemonSet", controller.queue());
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
        if (OwnerReferences.isTerminating(set)) {
            return ReconcileResult.done(); // must not recreate a revision that it has orphaned
        }
        if (LabelSelectors.isEmpty(set.getSpec().getSelector())) {
            context.events()
                    .warning(
                            set,
                            "SelectingAll",
                            "This daemon set is selecting all pods. A non-empty selector is"
                                    + " required.");
            return ReconcileResult.done();
        }
        boolean settled = pods.expectationsSatisfied(key);
        var owned = pods.claim(set);
        var known =
                history.claim(set, set.getSpec().getSelector()).stream()
                        .map(this::withHashLabel)
                        .toList();
        var collisions = set.getStatus() == null ? null : set.getStatus().getCollisionCount();
        var newest =
                history.ensureUpdateRevision(set, set.getSpec().getTemplate(), known, collisions);
        var state =
                DaemonSetSnapshot.of(
                        set,
                        List.copyOf(nodes.store().list()),
                        owned,
                        hash(newest.revision()),
                        context.clock().instant());
        var syncResult = settled ? execute(state) : new SyncResult(PodWriteResult.empty(), null);
        updateStatus(state, newest.collisions());
        truncateHistory(set, known, owned, newest.revision());
        if (syncResult.writeResult.failure() != null) {
            throw syncResult.writeResult.failure();
        }
        var wait =
                shortest(
                        syncResult.left,
                        PodStatusQueries.untilAvailable(
                                owned, state.minReadySeconds(), state.now()));
        return wait == null ? ReconcileResult.done() : ReconcileResult.requeueAfter(wait);
    }

    /** Labels a revision that lacks the hash with its name, as upstream does. */
    private ControllerRevision withHashLabel(ControllerRevision revision) {
        var labels = revision.getMetadata().getLabels();
        if (labels.containsKey(DaemonPodFactory.HASH)) {
            return revision;
        }
        var hash = revision.getMetadata().getName();
        return context.client()
                .resource(
                        revision.edit()
                                .editMetadata()
                                .addToLabels(DaemonPodFactory.HASH, hash)
                                .endMetadata()
                                .build())
                .update();
    }

    private static String hash(ControllerRevision revision) {
        return revision.getMetadata().getLabels().getOrDefault(DaemonPodFactory.HASH, "");
    }

    private record SyncResult(PodWriteResult writeResult, @Nullable Duration left) {}

    private SyncResult execute(DaemonSetSnapshot state) throws InterruptedException {
        var set = state.set();
        var plan = DaemonSetPlanner.plan(state);
        Duration wait = null;
        var delete = new ArrayList<Pod>();
        for (var pod : plan.delete()) {
            var left =
                    PodStatusQueries.isFinished(pod) ? backOffFailedPod(state, pod) : Duration.ZERO;
            if (left.isZero()) {
                delete.add(pod);
            } else {
                wait = shortest(wait, left);
            }
        }
        if (!delete.isEmpty()) {
            return new SyncResult(pods.writer().delete(set, delete), wait);
        }
        var create =
                plan.createOn().stream()
                        .limit(BURST)
                        .map(node -> DaemonPodFactory.build(set, node, state.hash()))
                        .toList();
        return new SyncResult(pods.writer().create(set, create), wait);
    }

    private Duration backOffFailedPod(DaemonSetSnapshot state, Pod pod) {
        var left =
                failed.remaining(
                        state.set(), String.valueOf(DaemonPodFactory.nodeOf(pod)), state.now());
        if (left.isZero()) {
            boolean succeeded = PodStatusQueries.phase(pod).equals("Succeeded");
            context.events()
                    .record(
                            ObjectReferences.to(state.set()),
                            succeeded ? EventType.NORMAL : EventType.WARNING,
                            succeeded ? "SucceededDaemonPod" : "FailedDaemonPod",
                            "Found %s daemon pod %s/%s on node %s, will try to %s it"
                                    .formatted(
                                            succeeded ? "succeeded" : "failed",
                                            pod.getMetadata().getNamespace(),
                                            pod.getMetadata().getName(),
                                            DaemonPodFactory.nodeOf(pod),
                                            succeeded ? "delete" : "kill"));
        }
        return left;
    }

    private static @Nullable Duration shortest(@Nullable Duration one, @Nullable Duration other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) < 0 ? one : other;
    }

    private void updateStatus(DaemonSetSnapshot state, int collisions) {
        var status = DaemonSetStatusCalculator.of(state, collisions);
        if (!status.equals(state.set().getStatus())) {
            context.client()
                    .resource(new DaemonSetBuilder(state.set()).withStatus(status).build())
                    .updateStatus();
        }
    }

    private void truncateHistory(
            DaemonSet set,
            List<ControllerRevision> known,
            List<Pod> owned,
            ControllerRevision newest) {
        var hashes =
                owned.stream()
                        .map(pod -> pod.getMetadata().getLabels().get(DaemonPodFactory.HASH))
                        .collect(Collectors.toSet());
        var live =
                known.stream()
                        .filter(each -> hashes.contains(hash(each)))
                        .map(each -> each.getMetadata().getName())
                        .collect(Collectors.toSet());
        live.add(newest.getMetadata().getName());
        Integer limit = set.getSpec().getRevisionHistoryLimit();
        history.truncate(known, live, limit == null ? 10 : limit);
    }

    /**
     * Enqueues all DaemonSets on Node changes, except updates that leave the labels and spec
     * unchanged.
     */
    private final class NodeHandler implements InformerEventHandler<Node> {
        @Override
        public void added(Node node) {
            enqueueAll();
        }

        @Override
        public void updated(Node before, Node after) {
            boolean same =
                    Objects.equals(
                                    before.getMetadata().getLabels(),
                                    after.getMetadata().getLabels())
                            && Objects.equals(before.getSpec(), after.getSpec());
            if (!same) {
                enqueueAll();
            }
        }

        @Override
        public void deleted(Node last) {
            enqueueAll();
        }

        private void enqueueAll() {
            sets.store().list().forEach(set -> controller.queue().add(ObjectKey.of(set)));
        }
    }
}
