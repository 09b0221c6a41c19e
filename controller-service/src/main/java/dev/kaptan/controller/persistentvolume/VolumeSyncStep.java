package dev.kaptan.controller.persistentvolume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

/** One action in the plan for a claim or a volume. */
sealed interface VolumeSyncStep {

    /** Assigns the default StorageClass to the claim. */
    record SetClass(PersistentVolumeClaim claim, String name) implements VolumeSyncStep {}

    /** Reserves the volume for this claim by setting its claimRef. */
    record SetClaimRef(PersistentVolume volume, PersistentVolumeClaim claim)
            implements VolumeSyncStep {}

    /** Binds the claim to this volume permanently. */
    record BindClaim(PersistentVolumeClaim claim, String volume) implements VolumeSyncStep {}

    /**
     * Sets the claim's phase.
     *
     * @param volume the volume whose capacity and access modes the status shows; null for none
     */
    record SetClaimPhase(
            PersistentVolumeClaim claim, String phase, @Nullable PersistentVolume volume)
            implements VolumeSyncStep {}

    /** Sets the claim's storage-provisioner annotation, which triggers external provisioners. */
    record AnnotateProvisioner(PersistentVolumeClaim claim, String provisioner)
            implements VolumeSyncStep {}

    /**
     * Provisions a volume of the built-in class.
     *
     * @param node the node to create it on; null if no Pod uses the claim yet
     */
    record Provision(PersistentVolumeClaim claim, StorageClass storageClass, @Nullable String node)
            implements VolumeSyncStep {}

    /**
     * Deletes the data copied for a terminating claim, then removes the claim's finalizer.
     *
     * @param node the node that has the copy, or null
     */
    record AbandonCopy(PersistentVolumeClaim claim, @Nullable String node)
            implements VolumeSyncStep {}

    /** Removes the finalizer that protected the claim while its data source was copied. */
    record RemovePopulatingFinalizer(PersistentVolumeClaim claim) implements VolumeSyncStep {}

    /** Expands a volume of the built-in class to the size that its claim requests. */
    record ExpandVolume(PersistentVolume volume, Quantity size) implements VolumeSyncStep {}

    /** Sets the volume's phase. */
    record SetVolumePhase(PersistentVolume volume, String phase, String message)
            implements VolumeSyncStep {}

    /**
     * Unbinds the volume from its claim.
     *
     * @param entirely whether to remove the whole claimRef; false keeps the claim's name in it, for
     *     a volume that a user pre-bound
     */
    record UnbindVolume(PersistentVolume volume, boolean entirely) implements VolumeSyncStep {}

    /** Adds or removes the finalizer that keeps a volume until its directory is deleted. */
    record SetProvisionerFinalizer(PersistentVolume volume, boolean present)
            implements VolumeSyncStep {}

    /** Deletes a volume of the built-in class and its data. */
    record DeleteVolume(PersistentVolume volume) implements VolumeSyncStep {}

    /** Records an Event. */
    record RecordEvent(HasMetadata object, boolean warning, String reason, String message)
            implements VolumeSyncStep {}

    /** Returns whether the step sends a request to a node and may therefore be slow. */
    default boolean callsNode() {
        return this instanceof Provision
                || this instanceof AbandonCopy
                || this instanceof DeleteVolume;
    }
}
