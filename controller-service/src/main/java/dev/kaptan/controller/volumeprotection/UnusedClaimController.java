package dev.kaptan.controller.volumeprotection;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the {@code Unused} condition of bound PersistentVolumeClaims (KEP-5541). */
final class UnusedClaimController implements ControlLoop {

    private static final String UNUSED = "Unused";

    private final ManagerContext context;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<Pod> pods;
    private final Controller<ObjectKey> controller;

    /**
     * @param pods indexed by {@link PodVolumeClaims#index}
     */
    UnusedClaimController(ManagerContext context, Store<Pod> pods) {
        this.context = context;
        this.pods = pods;
        controller = context.controller("pvc_unused", 2, PersistentVolumeClaim.class, this::sync);
        claims =
                context.informers()
                        .of(PersistentVolumeClaim.class)
                        .handle(
                                InformerEventHandler.onAny(
                                        claim -> controller.queue().add(ObjectKey.of(claim))))
                        .store();
        context.informers().of(Pod.class).handle(InformerEventHandler.onAny(this::podChanged));
    }

    private void podChanged(Pod pod) {
        for (String claim : PodVolumeClaims.of(pod)) {
            controller.queue().add(new ObjectKey(pod.getMetadata().getNamespace(), claim));
        }
    }

    private ReconcileResult sync(ObjectKey key) {
        var claim = claims.get(key);
        if (claim == null
                || OwnerReferences.isTerminating(claim)
                || claim.getStatus() == null
                || !"Bound".equals(claim.getStatus().getPhase())
                || !context.release()
                        .get()
                        .enables(FeatureGate.PERSISTENT_VOLUME_CLAIM_UNUSED_SINCE_TIME)) {
            return ReconcileResult.done();
        }
        var desired =
                condition(
                        pods.byIndex(PodVolumeClaims.INDEX, key.toString()).stream()
                                .anyMatch(pod -> uses(pod, claim)));
        var conditions = new ArrayList<>(claim.getStatus().getConditions());
        int at =
                conditions.stream()
                        .map(PersistentVolumeClaimCondition::getType)
                        .toList()
                        .indexOf(UNUSED);
        if (at < 0) {
            conditions.add(desired);
        } else if (desired.getStatus().equals(conditions.set(at, desired).getStatus())) {
            return ReconcileResult.done();
        }
        context.client()
                .resource(claim.edit().editStatus().withConditions(conditions).endStatus().build())
                .updateStatus();
        return ReconcileResult.done();
    }

    private PersistentVolumeClaimCondition condition(boolean used) {
        return new PersistentVolumeClaimConditionBuilder()
                .withType(UNUSED)
                .withStatus(used ? "False" : "True")
                .withReason(used ? "PodUsingPVC" : "NoPodsUsingPVC")
                .withMessage(
                        used
                                ? "A pod is currently referencing this PVC"
                                : "No pods are currently referencing this PVC")
                .withLastTransitionTime(ApiTimestamps.seconds(context.clock().instant()))
                .build();
    }

    /** A Pod counts from its creation. An ephemeral volume refers only to the Pod's own claim. */
    private static boolean uses(Pod pod, PersistentVolumeClaim claim) {
        var owner = OwnerReferences.controllerOf(claim);
        boolean owned = owner != null && owner.getUid().equals(pod.getMetadata().getUid());
        return !hasStopped(pod)
                && pod.getSpec().getVolumes().stream()
                        .anyMatch(volume ->
                                claim.getMetadata()
                                                .getName()
                                                .equals(PodVolumeClaims.name(pod, volume))
                                        && (volume.getEphemeral() == null || owned));
    }

    private static boolean hasStopped(Pod pod) {
        var status = pod.getStatus();
        return PodStatusQueries.isFinished(pod)
                || (OwnerReferences.isTerminating(pod)
                        && Stream.of(
                                        status.getInitContainerStatuses(),
                                        status.getContainerStatuses(),
                                        status.getEphemeralContainerStatuses())
                                .flatMap(List::stream)
                                .map(each -> each.getState())
                                .allMatch(state ->
                                        state != null
                                                && (state.getTerminated() != null
                                                        || state.getWaiting() != null)));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }
}
