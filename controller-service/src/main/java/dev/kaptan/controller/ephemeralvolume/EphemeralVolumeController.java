package dev.kaptan.controller.ephemeralvolume;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.util.Objects;

/** Creates the claims for Pods with {@code ephemeral} volumes. */
public final class EphemeralVolumeController implements ControlLoop {
    private final ManagerContext context;
    private final Store<Pod> pods;
    private final Store<PersistentVolumeClaim> claims;
    private final Controller<ObjectKey> controller;

    public EphemeralVolumeController(ManagerContext shared) {
        var context = shared.of("ephemeral-volume-controller", "ephemeral_volume");
        this.context = context;
        controller = context.controller("ephemeral_volume", 4, Pod.class, this::reconcile);
        pods = context.informers().of(Pod.class).store();
        claims = context.informers().of(PersistentVolumeClaim.class).store();
        context.informers().of(Pod.class).handle(InformerEventHandler.onAny(this::podChanged));
    }

    private void podChanged(Pod pod) {
        if (pod.getSpec().getVolumes().stream().anyMatch(each -> each.getEphemeral() != null)) {
            controller.queue().add(ObjectKey.of(pod));
        }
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
        var pod = pods.get(key);
        if (pod == null || OwnerReferences.isTerminating(pod)) {
            return ReconcileResult.done();
        }
        for (var volume : pod.getSpec().getVolumes()) {
            if (volume.getEphemeral() != null) {
                ensure(pod, volume);
            }
        }
        return ReconcileResult.done();
    }

    private void ensure(Pod pod, Volume volume) {
        var name = Objects.requireNonNull(PodVolumeClaims.name(pod, volume));
        var present = claims.get(pod.getMetadata().getNamespace(), name);
        if (present == null) {
            var created = context.client().resource(claim(pod, volume, name)).create();
        } else if (!OwnerReferences.controls(pod, present)) {
            var why =
                    "PVC %s was not created for pod %s (pod is not owner)"
                            .formatted(ObjectKey.of(present), ObjectKey.of(pod));
            context.events()
                    .warning(
                            pod,
                            "FailedBinding",
                            "ephemeral volume " + volume.getName() + ": " + why);
            throw new IllegalStateException(why);
        }
    }

    static PersistentVolumeClaim claim(Pod pod, Volume volume, String name) {
        var template = volume.getEphemeral().getVolumeClaimTemplate();
        var meta = template.getMetadata();
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(name)
                .withLabels(meta == null ? null : meta.getLabels())
                .withAnnotations(meta == null ? null : meta.getAnnotations())
                .withOwnerReferences(OwnerReferences.controllerReference(pod))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }
}
