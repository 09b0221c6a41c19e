package dev.kaptan.controller.persistentvolume;

import static dev.kaptan.client.volume.StorageAnnotations.BETA_PROVISIONER;
import static dev.kaptan.client.volume.StorageAnnotations.BIND_COMPLETED;
import static dev.kaptan.client.volume.StorageAnnotations.BOUND_BY_CONTROLLER;
import static dev.kaptan.client.volume.StorageAnnotations.PROVISIONER;
import static dev.kaptan.client.volume.StorageAnnotations.SELECTED_NODE;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Executes binding steps. Writes that bind a volume have a resourceVersion precondition. If two
 * claims compete for a volume, one gets a conflict and is planned again.
 */
final class VolumeSyncStepExecutor {
    private static final String STATUS = "/status";

    /** The fields of a claim's status that describe its volume. */
    private static final List<String> BOUND_FIELDS =
            List.of("accessModes", "capacity", "currentVolumeAttributesClassName");

    private final DynamicClient client;
    private final DirectoryProvisioner provisioner;
    private final EventRecorder events;

    VolumeSyncStepExecutor(
            DynamicClient client, DirectoryProvisioner provisioner, EventRecorder events) {
        this.client = client;
        this.provisioner = provisioner;
        this.events = events;
    }

    /** Executes a step. Returns the delay before it must run again, or null if it is done. */
    @Nullable Duration execute(VolumeSyncStep step) throws InterruptedException {
        if (step instanceof VolumeSyncStep.Provision provision) {
            return provision(provision);
        }
        write(step);
        return null;
    }

    private void write(VolumeSyncStep step) throws InterruptedException {
        switch (step) {
            case VolumeSyncStep.SetClass(var claim, var name) ->
                    patch(claim, Map.of(), Map.of("storageClassName", name));
            case VolumeSyncStep.SetClaimRef(var volume, var claim) -> setClaimRef(volume, claim);
            case VolumeSyncStep.BindClaim(var claim, var volume) -> bind(claim, volume);
            case VolumeSyncStep.SetClaimPhase phase -> setClaimPhase(phase);
            case VolumeSyncStep.AnnotateProvisioner(var claim, var name) ->
                    patch(claim, Map.of(PROVISIONER, name, BETA_PROVISIONER, name), Map.of());
            case VolumeSyncStep.Provision provision ->
                    throw new IllegalArgumentException("not a write");
            case VolumeSyncStep.AbandonCopy abandoned -> {
                provisioner.abandon(abandoned);
                removePopulatingFinalizer(abandoned.claim());
            }
            case VolumeSyncStep.RemovePopulatingFinalizer(var claim) ->
                    removePopulatingFinalizer(claim);
            case VolumeSyncStep.ExpandVolume(var volume, var size) ->
                    patch(volume, Map.of(), Map.of("capacity", Map.of("storage", size)));
            case VolumeSyncStep.SetVolumePhase(var volume, var phase, var message) ->
                    client.update(
                            path(volume),
                            STATUS,
                            client.json(
                                    Map.of("status", Map.of("phase", phase, "message", message))));
            case VolumeSyncStep.UnbindVolume(var volume, var entirely) -> unbind(volume, entirely);
            case VolumeSyncStep.SetProvisionerFinalizer(var volume, var guarded) ->
                    setProvisionerFinalizer(volume, guarded);
            case VolumeSyncStep.DeleteVolume(var volume) -> delete(volume);
            case VolumeSyncStep.RecordEvent(var object, var warning, var reason, var message) -> {
                if (warning) {
                    events.warning(object, reason, message);
                } else if (reason.equals("ExternalExpanding")) {
                    // Upstream has a controller of its own for expansion.
                    events.withSource("volume_expand").normal(object, reason, message);
                } else {
                    events.normal(object, reason, message);
                }
            }
        }
    }

    private void setClaimRef(PersistentVolume volume, PersistentVolumeClaim claim)
            throws InterruptedException {
        boolean chosen = volume.getSpec().getClaimRef() == null;
        patch(
                volume,
                chosen ? Map.of(BOUND_BY_CONTROLLER, "yes") : Map.of(),
                Map.of("claimRef", ObjectReferences.toVersion(claim)));
    }

    private void bind(PersistentVolumeClaim claim, String volume) throws InterruptedException {
        var annotations = new HashMap<String, String>();
        annotations.put(BIND_COMPLETED, "yes");
        if (!volume.equals(claim.getSpec().getVolumeName())) {
            annotations.put(BOUND_BY_CONTROLLER, "yes");
        }
        patch(claim, annotations, Map.of("volumeName", volume));
    }

    private void setClaimPhase(VolumeSyncStep.SetClaimPhase step) throws InterruptedException {
        var status = new HashMap<String, @Nullable Object>();
        status.put("phase", step.phase());
        if (step.volume() != null) {
            status.put("accessModes", step.volume().getSpec().getAccessModes());
            status.put("capacity", step.volume().getSpec().getCapacity());
            if (PvcBindingPlanner.phase(step.claim()).equals("Pending")) {
                status.put(
                        "currentVolumeAttributesClassName",
                        step.volume().getSpec().getVolumeAttributesClassName());
            }
        } else {
            BOUND_FIELDS.forEach(field -> status.put(field, null));
        }
        client.update(path(step.claim()), STATUS, client.json(Map.of("status", status)));
    }

    private @Nullable Duration provision(VolumeSyncStep.Provision step)
            throws InterruptedException {
        if (provisioner.isSelectedNodeGone(step)) {
            client.update(
                    path(step.claim()),
                    "",
                    "{\"metadata\":{\"annotations\":{\"" + SELECTED_NODE + "\":null}}}");
            return null;
        }
        return provisioner.provision(step);
    }

    private void removePopulatingFinalizer(PersistentVolumeClaim claim)
            throws InterruptedException {
        var metadata =
                Map.of(
                        "resourceVersion",
                        claim.getMetadata().getResourceVersion(),
                        "finalizers",
                        DirectoryStorageClass.finalizersOf(claim, false));
        client.update(path(claim), "", client.json(Map.of("metadata", metadata)));
    }

    private void unbind(PersistentVolume volume, boolean entirely) throws InterruptedException {
        var version = volume.getMetadata().getResourceVersion();
        client.update(
                path(volume),
                "",
                entirely
                        ? ("{\"metadata\":{\"resourceVersion\":\"%s\",\"annotations\":{\"%s\":null}},"
                               + "\"spec\":{\"claimRef\":null}}")
                                .formatted(version, BOUND_BY_CONTROLLER)
                        : ("{\"metadata\":{\"resourceVersion\":\"%s\"},"
                               + "\"spec\":{\"claimRef\":{\"uid\":null,\"resourceVersion\":null}}}")
                                .formatted(version));
    }

    private void setProvisionerFinalizer(PersistentVolume volume, boolean guarded)
            throws InterruptedException {
        var finalizers = new ArrayList<>(volume.getMetadata().getFinalizers());
        finalizers.remove(DirectoryStorageClass.PROVISIONER_FINALIZER);
        if (guarded) {
            finalizers.add(DirectoryStorageClass.PROVISIONER_FINALIZER);
        }
        var metadata =
                Map.of(
                        "resourceVersion",
                        volume.getMetadata().getResourceVersion(),
                        "finalizers",
                        finalizers);
        client.update(path(volume), "", client.json(Map.of("metadata", metadata)));
    }

    /**
     * Deletes the volume and its data, or marks the volume Failed on error. Removes the finalizer
     * last, so that the deletion is retried after a crash.
     */
    private void delete(PersistentVolume volume) throws InterruptedException {
        @Nullable PersistentVolume left;
        try {
            left = provisioner.delete(volume);
        } catch (RuntimeException failure) {
            var why = FailureMessage.of(failure);
            write(new VolumeSyncStep.SetVolumePhase(volume, "Failed", why));
            events.warning(volume, "VolumeFailedDelete", why);
            throw failure;
        }
        if (left != null) {
            setProvisionerFinalizer(left, false);
        }
    }

    private void patch(HasMetadata object, Map<String, String> annotations, Map<String, ?> spec)
            throws InterruptedException {
        var metadata =
                Map.of(
                        "resourceVersion",
                        object.getMetadata().getResourceVersion(),
                        "annotations",
                        annotations);
        client.update(path(object), "", client.json(Map.of("metadata", metadata, "spec", spec)));
    }

    private static String path(HasMetadata object) {
        var meta = object.getMetadata();
        return object instanceof PersistentVolume
                ? "/api/v1/persistentvolumes/" + meta.getName()
                : "/api/v1/namespaces/%s/persistentvolumeclaims/%s"
                        .formatted(meta.getNamespace(), meta.getName());
    }
}
