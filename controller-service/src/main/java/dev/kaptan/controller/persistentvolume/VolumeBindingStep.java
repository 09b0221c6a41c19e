package dev.kaptan.controller.persistentvolume;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

/** One thing that a plan asks for. */
sealed interface VolumeBindingStep {

    /** The claim belongs to the default class from now on. */
    record SetClass(PersistentVolumeClaim claim, String name) implements VolumeBindingStep {}

    /** The volume is this claim's and nobody else's. */
    record SetClaimRef(PersistentVolume volume, PersistentVolumeClaim claim) implements VolumeBindingStep {}

    /** The claim has this volume for good. */
    record BindClaim(PersistentVolumeClaim claim, String volume) implements VolumeBindingStep {}

    /**
     * The claim shows another phase.
     *
     * @param volume whose size and access modes it shows; null for none
     */
    record SetClaimPhase(
            PersistentVolumeClaim claim, String phase, @Nullable PersistentVolume volume)
            implements VolumeBindingStep {}

    /** Says on the claim who makes its volume, for provisioners that wait for that. */
    record AnnotateProvisioner(PersistentVolumeClaim claim, String provisioner) implements VolumeBindingStep {}

    /**
     * Makes a volume of the built-in class.
     *
     * @param node where it shall lie; null if no Pod uses the claim yet
     */
    record Provision(PersistentVolumeClaim claim, StorageClass storageClass, @Nullable String node)
            implements VolumeBindingStep {}

    /**
     * Removes what was copied for a claim that is being deleted, then lets it go.
     *
     * @param node that copied it; null for none
     */
    record AbandonCopy(PersistentVolumeClaim claim, @Nullable String node) implements VolumeBindingStep {}

    /** The claim has its volume, and needs no mark of what was copied for it. */
    record RemovePopulatingFinalizer(PersistentVolumeClaim claim) implements VolumeBindingStep {}

    /** A volume of the built-in class becomes as large as its claim asks. */
    record ExpandVolume(PersistentVolume volume, Quantity size) implements VolumeBindingStep {}

    /** The volume shows another phase. */
    record SetVolumePhase(PersistentVolume volume, String phase, String message) implements VolumeBindingStep {}

    /**
     * The volume is nobody's any more.
     *
     * @param entirely whether even the name of the claim goes, which a user may have set
     */
    record UnbindVolume(PersistentVolume volume, boolean entirely) implements VolumeBindingStep {}

    /** Whether a volume may only go after its directory. */
    record SetProvisionerFinalizer(PersistentVolume volume, boolean guarded) implements VolumeBindingStep {}

    /** Deletes a volume of the built-in class with its data. */
    record DeleteVolume(PersistentVolume volume) implements VolumeBindingStep {}

    /** Tells users something, once in a while. */
    record RecordEvent(HasMetadata object, boolean warning, String reason, String message)
            implements VolumeBindingStep {}

    /** Whether it waits for a node, which may take long. */
    default boolean asksNode() {
        return this instanceof Provision || this instanceof AbandonCopy || this instanceof DeleteVolume;
    }
}
