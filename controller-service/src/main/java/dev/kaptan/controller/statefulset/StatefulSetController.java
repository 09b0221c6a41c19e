package dev.kaptan.controller.statefulset;

import dev.kaptan.client.cache.Handler;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.Owners;
import dev.kaptan.client.meta.Selectors;
import dev.kaptan.client.work.Controller;
import dev.kaptan.client.work.Outcome;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.ownership.OwnedPods;
import dev.kaptan.controller.ownership.Written;
import dev.kaptan.controller.pods.FailedPods;
import dev.kaptan.controller.pods.RefusedPods;
import dev.kaptan.controller.revisions.RevisionHistory;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The loop over StatefulSets: claims Pods and revisions, plans, carries the plan out. */
public final class StatefulSetController implements ControlLoop {
    private static final int WORKERS = 8;

    private final ControllerContext context;
    private final Informer<StatefulSet> sets;
    private final OwnedPods<StatefulSet> pods;
    private final RevisionHistory history;
    private final SetClaims claims;
    private final FailedPods refused = new FailedPods();
    private final Controller<ObjectKey> controller;

    public StatefulSetController(ControllerContext shared) {
        var context = shared.of("statefulset-controller");
        this.context = context;
        controller = context.controllers().controller("statefulset", WORKERS, this::reconcile);
        sets = context.informers().of(StatefulSet.class);
        history = new RevisionHistory(context);
        claims = new SetClaims(context);
        pods =
                new OwnedPods<>(
                        context,
                        new OwnedPods.Custom<>(
                                StatefulSet.class,
                                set -> set.getSpec().getSelector(),
                                null,
                                new SetWording()),
                        controller.queue());
        sets.handle(Handler.onAny(set -> controller.queue().add(ObjectKey.of(set))));
        context.informers()
                .of(PersistentVolumeClaim.class)
                .handle(Handler.onDeleted(this::claimGone));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private Outcome reconcile(ObjectKey key) throws InterruptedException {
        var set = sets.store().get(key);
        if (set == null) {
            pods.forget(key);
            return Outcome.done();
        }
        var selector = set.getSpec().getSelector();
        // A set that is deleted without its dependents must not take its claims back, nor replace
        // its revision: the first would delete data, the second would restart Pods later.
        if (Selectors.isEmpty(selector) || Owners.terminating(set)) {
            return Outcome.done();
        }
        boolean settled = pods.settled(key);
        var owned =
                pods.claim(set, pod -> Ordinal.of(set, pod) != Ordinal.NONE).stream()
                        .filter(pod -> Ordinal.of(set, pod) != Ordinal.NONE)
                        .toList();
        var known = history.claim(set, selector);
        var before = set.getStatus() == null ? new StatefulSetStatus() : set.getStatus();
        var newest =
                history.newest(set, set.getSpec().getTemplate(), known, before.getCollisionCount());
        var update = newest.revision();
        var current =
                known.stream()
                        .filter(each -> name(each).equals(before.getCurrentRevision()))
                        .findFirst()
                        .orElse(update);
        var state =
                new SetState(set, owned, name(current), name(update), context.clock().instant());
        var plan = patient(SetPlanner.plan(state), state);
        var status = plan.status();
        if (newest.collisions() > 0) {
            status.setCollisionCount(newest.collisions());
        }
        var written = settled ? carryOut(state, plan, current) : Written.nothing();
        if (!status.equals(before)) {
            context.client()
                    .resource(new StatefulSetBuilder(set).withStatus(status).build())
                    .updateStatus();
        }
        history.truncate(
                known, live(state), SetState.or(set.getSpec().getRevisionHistoryLimit(), 10));
        if (written.failure() != null) {
            throw written.failure();
        }
        return plan.lookAgain() == null ? Outcome.done() : Outcome.again(plan.lookAgain());
    }

    /** The successor of a Pod that its node refused waits longer from one to the next. */
    private Plan patient(Plan plan, SetState state) {
        var delete = new ArrayList<Pod>();
        var wait = plan.lookAgain();
        for (var pod : plan.delete()) {
            var left =
                    RefusedPods.isRefused(pod)
                            ? refused.left(state.set(), pod.getMetadata().getName(), state.now())
                            : Duration.ZERO;
            if (left.isZero()) {
                delete.add(pod);
            } else if (wait == null || left.compareTo(wait) < 0) {
                wait = left;
            }
        }
        return new Plan(delete, plan.create(), plan.status(), wait);
    }

    private static String name(ControllerRevision revision) {
        return revision.getMetadata().getName();
    }

    private static Set<String> live(SetState state) {
        var live = new HashSet<String>(List.of(state.current(), state.update()));
        state.pods().forEach(pod -> live.add(SetState.revision(pod)));
        return live;
    }

    private Written carryOut(SetState state, Plan plan, ControllerRevision current)
            throws InterruptedException {
        var set = state.set();
        claims.retain(state);
        state.pods().forEach(pod -> identify(set, pod));
        if (!plan.delete().isEmpty()) {
            return pods.writer().delete(set, plan.delete());
        }
        claims.restore(state);
        var wanted =
                plan.create().stream()
                        .filter(ordinal -> claims.provide(set, ordinal))
                        .map(ordinal -> {
                            var name = state.revisionFor(ordinal);
                            var template =
                                    name.equals(state.update())
                                            ? set.getSpec().getTemplate()
                                            : history.template(current);
                            return SetPod.make(set, template, name, ordinal);
                        })
                        .toList();
        return pods.writer().create(set, wanted);
    }

    /** Gives an adopted Pod the labels that it would have been made with. */
    private void identify(StatefulSet set, Pod pod) {
        var wanted = SetPod.identity(pod.getMetadata().getName(), Ordinal.of(set, pod));
        var labels = pod.getMetadata().getLabels();
        if (labels == null || !labels.entrySet().containsAll(wanted.entrySet())) {
            context.client()
                    .resource(
                            new PodBuilder(pod)
                                    .editMetadata()
                                    .addToLabels(wanted)
                                    .endMetadata()
                                    .build())
                    .update();
        }
    }

    /** A Pod may wait for a claim of its predecessor to go. */
    private void claimGone(PersistentVolumeClaim last) {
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
