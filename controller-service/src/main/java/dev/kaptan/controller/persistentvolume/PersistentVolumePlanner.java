package dev.kaptan.controller.persistentvolume;

import static dev.kaptan.client.volume.StorageAnnotations.BOUND_BY_CONTROLLER;
import static dev.kaptan.client.volume.StorageAnnotations.PROVISIONED_BY;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.StorageClasses;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Plans a PersistentVolume's phase changes and its reclamation according to its policy. Has no side
 * effects.
 */
final class PersistentVolumePlanner {

    private PersistentVolumePlanner() {}

    /**
     * Plans one sync of a PersistentVolume.
     *
     * @param claim the claim in the volume's {@code claimRef}; null if it does not exist
     */
    static List<VolumeSyncStep> plan(
            PersistentVolume volume, @Nullable PersistentVolumeClaim claim) {
        var steps = new ArrayList<VolumeSyncStep>();
        syncFinalizer(volume, steps);
        var holder = volume.getSpec().getClaimRef();
        if (holder == null || holder.getUid() == null || holder.getUid().isEmpty()) {
            syncUnclaimed(volume, steps);
        } else if (claim == null) {
            syncReleased(volume, steps);
        } else {
            syncClaimed(volume, claim, steps);
        }
        return steps;
    }

    private static void syncFinalizer(PersistentVolume volume, List<VolumeSyncStep> steps) {
        boolean desired = hasDeletePolicy(volume);
        boolean changes =
                hasProvisionerFinalizer(volume)
                        ? !desired
                        : desired && !OwnerReferences.isTerminating(volume);
        if (isDirectory(volume) && changes) {
            steps.add(new VolumeSyncStep.SetProvisionerFinalizer(volume, desired));
        }
    }

    private static void syncUnclaimed(PersistentVolume volume, List<VolumeSyncStep> steps) {
        if (OwnerReferences.isTerminating(volume)) {
            if (isDirectory(volume) && hasDeletePolicy(volume)) {
                steps.add(new VolumeSyncStep.DeleteVolume(volume));
            }
        } else if (!phase(volume).equals("Available")) {
            steps.add(new VolumeSyncStep.SetVolumePhase(volume, "Available", ""));
        }
    }

    private static void syncClaimed(
            PersistentVolume volume, PersistentVolumeClaim claim, List<VolumeSyncStep> steps) {
        var name = claim.getSpec().getVolumeName();
        if (name == null || name.isEmpty()) {
            return; // the claim's own sync completes the binding
        }
        if (name.equals(volume.getMetadata().getName())) {
            if (!phase(volume).equals("Bound")) {
                steps.add(new VolumeSyncStep.SetVolumePhase(volume, "Bound", ""));
            }
        } else if (isDirectory(volume) && hasDeletePolicy(volume)) {
            syncReleased(
                    volume, steps); // provisioned for the claim, which was bound to another volume
        } else {
            boolean chosen = StorageClasses.annotation(volume, BOUND_BY_CONTROLLER) != null;
            steps.add(new VolumeSyncStep.UnbindVolume(volume, chosen));
        }
    }

    private static void syncReleased(PersistentVolume volume, List<VolumeSyncStep> steps) {
        var phase = phase(volume);
        if (!phase.equals("Released") && !phase.equals("Failed")) {
            steps.add(new VolumeSyncStep.SetVolumePhase(volume, "Released", ""));
        }
        if (hasDeletePolicy(volume) && isDirectory(volume)) {
            steps.add(new VolumeSyncStep.DeleteVolume(volume));
        } else if (!phase.equals("Failed")) {
            failUnsupportedReclaim(volume, steps);
        }
    }

    /**
     * Marks the volume Failed if no provisioner can delete it, or if its reclaim policy is Recycle.
     */
    private static void failUnsupportedReclaim(
            PersistentVolume volume, List<VolumeSyncStep> steps) {
        if (hasDeletePolicy(volume)
                && StorageClasses.annotation(volume, PROVISIONED_BY) == null
                && volume.getSpec().getCsi() == null) {
            var why =
                    "error getting deleter volume plugin for volume \"%s\": no deletable volume plugin matched"
                            .formatted(volume.getMetadata().getName());
            steps.add(new VolumeSyncStep.SetVolumePhase(volume, "Failed", why));
            steps.add(new VolumeSyncStep.RecordEvent(volume, true, "VolumeFailedDelete", why));
        } else if ("Recycle".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
            var why = "No recycler plugin found for the volume!";
            steps.add(new VolumeSyncStep.SetVolumePhase(volume, "Failed", why));
            steps.add(new VolumeSyncStep.RecordEvent(volume, true, "VolumeFailedRecycle", why));
        }
    }

    static boolean isDirectory(PersistentVolume volume) {
        return DirectoryStorageClass.PROVISIONER.equals(
                StorageClasses.annotation(volume, PROVISIONED_BY));
    }

    private static boolean hasProvisionerFinalizer(PersistentVolume volume) {
        return volume.getMetadata()
                .getFinalizers()
                .contains(DirectoryStorageClass.PROVISIONER_FINALIZER);
    }

    private static boolean hasDeletePolicy(PersistentVolume volume) {
        return "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
    }

    static String phase(PersistentVolume volume) {
        var status = volume.getStatus();
        @Nullable String phase = status == null ? null : status.getPhase();
        return phase == null ? "" : phase;
    }
}
