package dev.kaptan.controller.volumeprotection;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.VolumeAttributesClass;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.Collection;

/** Keeps a VolumeAttributesClass from being deleted while a volume or claim uses it (KEP-3751). */
public final class AttributesClassProtectionController implements ControlLoop {
    private final KubernetesClient reader;
    private final DynamicClient client;
    private final Store<VolumeAttributesClass> classes;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final Controller<String> controller;

    public AttributesClassProtectionController(ManagerContext context) {
        reader = context.of("volumeattributesclass-protection-controller").client();
        client = new DynamicClient(reader);
        controller =
                context.clusterScopedController(
                        "vac_protection", 1, VolumeAttributesClass.class, this::sync);
        var informers = context.informers();
        classes = informers.of(VolumeAttributesClass.class).store();
        claims = informers.of(PersistentVolumeClaim.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        informers.of(VolumeAttributesClass.class).handle(InformerEventHandler.onAny(this::enqueue));
        informers
                .of(PersistentVolumeClaim.class)
                .handle(InformerEventHandler.onAny(claim -> enqueueTerminating()));
        informers
                .of(PersistentVolume.class)
                .handle(InformerEventHandler.onAny(volume -> enqueueTerminating()));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private void enqueue(VolumeAttributesClass attributes) {
        controller.queue().add(attributes.getMetadata().getName());
    }

    private void enqueueTerminating() {
        classes.list().stream().filter(OwnerReferences::isTerminating).forEach(this::enqueue);
    }

    private ReconcileResult sync(String name) throws InterruptedException {
        var attributes = classes.get(null, name);
        if (attributes != null) {
            ProtectionFinalizers.update(
                    client,
                    attributes,
                    ProtectionFinalizers.VAC_PROTECTION,
                    ProtectionFinalizers.isDeletionCandidate(
                                    attributes, ProtectionFinalizers.VAC_PROTECTION)
                            && isUsed(name),
                    "/apis/storage.k8s.io/v1/volumeattributesclasses/" + name);
        }
        return ReconcileResult.done();
    }

    /** Confirms an unused class with the API server, because the caches may lack a new claim. */
    private boolean isUsed(String name) {
        return isUsed(name, volumes.list(), claims.list())
                || isUsed(
                        name,
                        reader.persistentVolumes().list().getItems(),
                        reader.persistentVolumeClaims().inAnyNamespace().list().getItems());
    }

    private static boolean isUsed(
            String name,
            Collection<PersistentVolume> volumes,
            Collection<PersistentVolumeClaim> claims) {
        return volumes.stream()
                        .anyMatch(volume ->
                                name.equals(volume.getSpec().getVolumeAttributesClassName()))
                || claims.stream().anyMatch(claim -> uses(claim, name));
    }

    private static boolean uses(PersistentVolumeClaim claim, String name) {
        var status = claim.getStatus();
        var modification = status.getModifyVolumeStatus();
        return name.equals(claim.getSpec().getVolumeAttributesClassName())
                || name.equals(status.getCurrentVolumeAttributesClassName())
                || modification != null
                        && name.equals(modification.getTargetVolumeAttributesClassName());
    }
}
