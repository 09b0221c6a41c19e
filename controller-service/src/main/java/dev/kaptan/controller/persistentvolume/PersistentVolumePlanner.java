package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.StorageClasses;
import static dev.kaptan.client.volume.StorageAnnotations.BOUND_BY_CONTROLLER;
import static dev.kaptan.client.volume.StorageAnnotations.PROVISIONED_BY;


import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Follows a volume through its phases and reclaims it by its policy. Pure. */
final class PersistentVolumePlanner {

    private PersistentVolumePlanner() {}

    /**
     * @param claim that the volume's {@code claimRef} names by its uid; null if it is really gone
     */
    static List<VolumeBindingStep> plan(PersistentVolume volume, @Nullable PersistentVolumeClaim claim) {
        var steps = new ArrayList<VolumeBindingStep>();
        guard(volume, steps);
        var holder = volume.getSpec().getClaimRef();
        if (holder == null || holder.getUid() == null || holder.getUid().isEmpty()) {
            unclaimed(volume, steps);
        } else if (claim == null) {
            released(volume, steps);
        } else {
            claimed(volume, claim, steps);
        }
        return steps;
    }

    private static void guard(PersistentVolume volume, List<VolumeBindingStep> steps) {
        boolean wanted = deletes(volume);
        boolean changes = isGuarded(volume) ? !wanted : wanted && !OwnerReferences.terminating(volume);
        if (isDirectory(volume) && changes) {
            steps.add(new VolumeBindingStep.SetProvisionerFinalizer(volume, wanted));
        }
    }

    private static void unclaimed(PersistentVolume volume, List<VolumeBindingStep> steps) {
        if (OwnerReferences.terminating(volume)) {
            if (isDirectory(volume) && deletes(volume)) {
                steps.add(new VolumeBindingStep.DeleteVolume(volume));
            }
        } else if (!phase(volume).equals("Available")) {
            steps.add(new VolumeBindingStep.SetVolumePhase(volume, "Available", ""));
        }
    }

    private static void claimed(
            PersistentVolume volume, PersistentVolumeClaim claim, List<VolumeBindingStep> steps) {
        var name = claim.getSpec().getVolumeName();
        if (name == null || name.isEmpty()) {
            return; // the claim's own plan binds it
        }
        if (name.equals(volume.getMetadata().getName())) {
            if (!phase(volume).equals("Bound")) {
                steps.add(new VolumeBindingStep.SetVolumePhase(volume, "Bound", ""));
            }
        } else if (isDirectory(volume) && deletes(volume)) {
            released(volume, steps); // made for the claim, which took another one
        } else {
            boolean chosen = StorageClasses.annotation(volume, BOUND_BY_CONTROLLER) != null;
            steps.add(new VolumeBindingStep.UnbindVolume(volume, chosen));
        }
    }

    private static void released(PersistentVolume volume, List<VolumeBindingStep> steps) {
        var phase = phase(volume);
        if (!phase.equals("Released") && !phase.equals("Failed")) {
            steps.add(new VolumeBindingStep.SetVolumePhase(volume, "Released", ""));
        }
        if (deletes(volume) && isDirectory(volume)) {
            steps.add(new VolumeBindingStep.DeleteVolume(volume));
        } else if (!phase.equals("Failed")) {
            refuseReclaim(volume, steps);
        }
    }

    /** Volumes that somebody made by hand are left to them; other provisioners delete their own. */
    private static void refuseReclaim(PersistentVolume volume, List<VolumeBindingStep> steps) {
        if (deletes(volume)
                && StorageClasses.annotation(volume, PROVISIONED_BY) == null
                && volume.getSpec().getCsi() == null) {
            var why =
                    "error getting deleter volume plugin for volume \"%s\": no deletable volume plugin matched"
                            .formatted(volume.getMetadata().getName());
            steps.add(new VolumeBindingStep.SetVolumePhase(volume, "Failed", why));
            steps.add(new VolumeBindingStep.RecordEvent(volume, true, "VolumeFailedDelete", why));
        } else if ("Recycle".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
            var why = "No recycler plugin found for the volume!";
            steps.add(new VolumeBindingStep.SetVolumePhase(volume, "Failed", why));
            steps.add(new VolumeBindingStep.RecordEvent(volume, true, "VolumeFailedRecycle", why));
        }
    }

    static boolean isDirectory(PersistentVolume volume) {
        return DirectoryStorageClass.PROVISIONER.equals(StorageClasses.annotation(volume, PROVISIONED_BY));
    }

    private static boolean isGuarded(PersistentVolume volume) {
        return volume.getMetadata().getFinalizers().contains(DirectoryStorageClass.GUARD);
    }

    private static boolean deletes(PersistentVolume volume) {
        return "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
    }

    static String phase(PersistentVolume volume) {
        var status = volume.getStatus();
        @Nullable String phase = status == null ? null : status.getPhase();
        return phase == null ? "" : phase;
    }
}
