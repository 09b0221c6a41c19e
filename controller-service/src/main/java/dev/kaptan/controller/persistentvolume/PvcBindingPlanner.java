package dev.kaptan.controller.persistentvolume;

import static dev.kaptan.client.volume.StorageAnnotations.BIND_COMPLETED;
import static dev.kaptan.client.volume.StorageAnnotations.PROVISIONER;
import static dev.kaptan.client.volume.StorageAnnotations.SELECTED_NODE;

import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.client.volume.StorageClasses;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Plans the binding of a PersistentVolumeClaim, with the rules and messages of upstream's binder.
 * Has no side effects.
 */
final class PvcBindingPlanner {

    private PvcBindingPlanner() {}

    static List<VolumeSyncStep> plan(PvcBindingState view) {
        boolean filling = DirectoryStorageClass.isBeingPopulated(view.claim());
        if (view.annotation(BIND_COMPLETED) != null) {
            return filling
                    ? List.of(new VolumeSyncStep.RemovePopulatingFinalizer(view.claim()))
                    : syncBound(view);
        }
        if (OwnerReferences.isTerminating(view.claim())) {
            return filling
                    ? List.of(
                            new VolumeSyncStep.AbandonCopy(
                                    view.claim(), view.annotation(SELECTED_NODE)))
                    : List.of();
        }
        return view.volumeName().isEmpty() ? findOrProvision(view) : bindToNamedVolume(view);
    }

    private static List<VolumeSyncStep> syncBound(PvcBindingState view) {
        var volume = view.volume();
        if (view.volumeName().isEmpty()) {
            return lost(
                    view.claim(),
                    "ClaimLost",
                    "Bound claim has lost reference to PersistentVolume. Data on the volume is"
                            + " lost!");
        }
        if (volume == null) {
            return lost(
                    view.claim(),
                    "ClaimLost",
                    "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
        }
        return volume.getSpec().getClaimRef() == null
                        || PersistentVolumeMatcher.isReservedFor(volume, view.claim())
                ? bind(view.claim(), volume)
                : lost(
                        view.claim(),
                        "ClaimMisbound",
                        "Two claims are bound to the same volume, this one is bound incorrectly");
    }

    private static List<VolumeSyncStep> lost(
            PersistentVolumeClaim claim, String reason, String message) {
        return phase(claim).equals("Lost")
                ? List.of()
                : List.of(
                        new VolumeSyncStep.SetClaimPhase(claim, "Lost", null),
                        new VolumeSyncStep.RecordEvent(claim, true, reason, message));
    }

    private static List<VolumeSyncStep> findOrProvision(PvcBindingState view) {
        if (StorageClasses.of(view.claim()) == null && view.defaultClass() != null) {
            return List.of(
                    new VolumeSyncStep.SetClass(
                            view.claim(), view.defaultClass().getMetadata().getName()));
        }
        boolean delayed = StorageClasses.delaysBinding(view.storageClass());
        var best =
                PersistentVolumeMatcher.best(
                        view.claim(), view.candidates(), volume -> true, delayed);
        if (best != null) {
            return bind(view.claim(), best);
        }
        if (delayed && view.annotation(SELECTED_NODE) == null && !isNodeFixedBySource(view)) {
            return pending(view.claim(), waiting(view));
        }
        var name = StorageClasses.of(view.claim());
        return name == null || name.isEmpty()
                ? pending(
                        view.claim(),
                        new VolumeSyncStep.RecordEvent(
                                view.claim(),
                                false,
                                "FailedBinding",
                                "no persistent volumes available for this claim and no storage"
                                        + " class is set"))
                : provision(view, name);
    }

    /**
     * Returns whether the volume must be created on its data source's node, without waiting for a
     * Pod.
     */
    private static boolean isNodeFixedBySource(PvcBindingState view) {
        return view.storageClass() != null
                && view.storageClass().getProvisioner().equals(DirectoryStorageClass.PROVISIONER)
                && DataSourceResolver.hasDataSource(view.claim());
    }

    private static VolumeSyncStep waiting(PvcBindingState view) {
        var pods = view.waitingPods();
        return pods.isEmpty()
                ? new VolumeSyncStep.RecordEvent(
                        view.claim(),
                        false,
                        "WaitForFirstConsumer",
                        "waiting for first consumer to be created before binding")
                : new VolumeSyncStep.RecordEvent(
                        view.claim(),
                        false,
                        "WaitForPodScheduled",
                        "waiting for %s %s to be scheduled"
                                .formatted(
                                        pods.size() == 1 ? "pod" : "pods", String.join(",", pods)));
    }

    private static List<VolumeSyncStep> provision(PvcBindingState view, String name) {
        var claim = view.claim();
        var storageClass = view.storageClass();
        if (storageClass == null) {
            return pending(
                    claim, failed(claim, "storageclass.storage.k8s.io \"" + name + "\" not found"));
        }
        var provisioner = storageClass.getProvisioner();
        if (provisioner.startsWith("kubernetes.io/")) {
            return pending(claim, failed(claim, "no volume plugin matched name: " + provisioner));
        }
        var steps = new ArrayList<VolumeSyncStep>();
        if (!provisioner.equals(view.annotation(PROVISIONER))) {
            steps.add(new VolumeSyncStep.AnnotateProvisioner(claim, provisioner));
        }
        steps.add(
                provisioner.equals(DirectoryStorageClass.PROVISIONER)
                        ? new VolumeSyncStep.Provision(
                                claim, storageClass, view.annotation(SELECTED_NODE))
                        : new VolumeSyncStep.RecordEvent(
                                claim, false, "ExternalProvisioning", external(provisioner)));
        return pending(claim, steps);
    }

    private static String external(String provisioner) {
        return ("Waiting for a volume to be created either by the external provisioner '%s' or"
                    + " manually by the system administrator. If volume creation is delayed, please"
                    + " verify that the provisioner is running and correctly registered.")
                .formatted(provisioner);
    }

    static VolumeSyncStep.RecordEvent failed(PersistentVolumeClaim claim, String message) {
        return new VolumeSyncStep.RecordEvent(claim, true, "ProvisioningFailed", message);
    }

    private static List<VolumeSyncStep> bindToNamedVolume(PvcBindingState view) {
        var claim = view.claim();
        var volume = view.volume();
        if (volume == null) {
            return pending(claim, List.of());
        }
        if (PersistentVolumeMatcher.isReservedFor(volume, claim)) {
            return bind(claim, volume);
        }
        var name = volume.getMetadata().getName();
        if (volume.getSpec().getClaimRef() != null) {
            var message = "volume \"%s\" already bound to a different claim.".formatted(name);
            return pending(
                    claim, new VolumeSyncStep.RecordEvent(claim, true, "FailedBinding", message));
        }
        var mismatch = PersistentVolumeMatcher.mismatch(volume, claim);
        return mismatch == null
                ? bind(claim, volume)
                : pending(
                        claim,
                        new VolumeSyncStep.RecordEvent(
                                claim,
                                true,
                                "VolumeMismatch",
                                "Cannot bind to requested volume \"%s\": %s"
                                        .formatted(name, mismatch)));
    }

    private static List<VolumeSyncStep> pending(PersistentVolumeClaim claim, VolumeSyncStep step) {
        return pending(claim, List.of(step));
    }

    private static List<VolumeSyncStep> pending(
            PersistentVolumeClaim claim, List<VolumeSyncStep> steps) {
        if (phase(claim).equals("Pending")) {
            return steps;
        }
        var all = new ArrayList<>(steps);
        all.addFirst(new VolumeSyncStep.SetClaimPhase(claim, "Pending", null));
        return all;
    }

    /**
     * Plans the steps that bind a claim to a volume. Reserves the volume first, because the claim's
     * {@code spec.volumeName} cannot be changed once it is set.
     */
    private static List<VolumeSyncStep> bind(PersistentVolumeClaim claim, PersistentVolume volume) {
        var steps = new ArrayList<VolumeSyncStep>();
        var holder = volume.getSpec().getClaimRef();
        if (holder == null || !claim.getMetadata().getUid().equals(holder.getUid())) {
            steps.add(new VolumeSyncStep.SetClaimRef(volume, claim));
        }
        if (!PersistentVolumePlanner.phase(volume).equals("Bound")) {
            steps.add(new VolumeSyncStep.SetVolumePhase(volume, "Bound", ""));
        }
        var name = volume.getMetadata().getName();
        if (!name.equals(claim.getSpec().getVolumeName())
                || StorageClasses.annotation(claim, BIND_COMPLETED) == null) {
            steps.add(new VolumeSyncStep.BindClaim(claim, name));
        }
        if (PersistentVolumePlanner.isDirectory(volume)
                && PersistentVolumeMatcher.requestedBytes(claim)
                                .compareTo(PersistentVolumeMatcher.capacity(volume))
                        > 0) {
            var requests = claim.getSpec().getResources().getRequests();
            steps.add(
                    new VolumeSyncStep.ExpandVolume(
                            volume, Objects.requireNonNull(requests.get("storage"))));
        } else if (!phase(claim).equals("Bound")
                || PersistentVolumePlanner.isDirectory(volume) && !showsCapacity(claim, volume)) {
            steps.add(new VolumeSyncStep.SetClaimPhase(claim, "Bound", volume));
        } else if (volume.getSpec().getCsi() != null && needsExpansion(claim)) {
            steps.add(
                    new VolumeSyncStep.RecordEvent(
                            claim,
                            false,
                            "ExternalExpanding",
                            "waiting for an external controller to expand this PVC"));
        }
        return steps;
    }

    /** Returns whether the claim requests more than the capacity in its status. */
    private static boolean needsExpansion(PersistentVolumeClaim claim) {
        var capacity = claim.getStatus().getCapacity();
        var shown = capacity == null ? null : capacity.get("storage");
        return shown != null
                && PersistentVolumeMatcher.requestedBytes(claim)
                                .compareTo(Quantity.getAmountInBytes(shown))
                        > 0;
    }

    private static boolean showsCapacity(PersistentVolumeClaim claim, PersistentVolume volume) {
        var capacity = claim.getStatus().getCapacity();
        return capacity != null && capacity.equals(volume.getSpec().getCapacity());
    }

    static String phase(PersistentVolumeClaim claim) {
        var status = claim.getStatus();
        @Nullable String phase = status == null ? null : status.getPhase();
        return phase == null ? "" : phase;
    }
}
