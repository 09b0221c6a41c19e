package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.volume.StorageAnnotations;
import dev.kaptan.client.volume.StorageClasses;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A model of a cluster's claims, volumes and classes, to which steps are applied as the API server
 * would apply them.
 */
final class StorageModel {
    final Map<String, PersistentVolumeClaim> claims = new LinkedHashMap<>();
    final Map<String, PersistentVolume> volumes = new LinkedHashMap<>();
    final Map<String, StorageClass> classes = new HashMap<>();
    final List<String> events = new ArrayList<>();

    /** The volumes whose data was deleted. */
    final List<String> erased = new ArrayList<>();

    static PersistentVolumeClaimBuilder claim(String name, String size, String... modes) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName(name)
                .withUid("uid-" + name)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName("")
                .withAccessModes(modes.length == 0 ? new String[] {"ReadWriteOnce"} : modes)
                .withNewResources()
                .addToRequests("storage", new Quantity(size))
                .endResources()
                .endSpec()
                .withNewStatus()
                .withPhase("Pending")
                .endStatus();
    }

    static PersistentVolumeBuilder volume(String name, String size, String... modes) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .addToCapacity("storage", new Quantity(size))
                .withAccessModes(modes.length == 0 ? new String[] {"ReadWriteOnce"} : modes)
                .withPersistentVolumeReclaimPolicy("Retain")
                .endSpec();
    }

    StorageModel add(PersistentVolumeClaim claim) {
        claims.put(claim.getMetadata().getName(), claim);
        return this;
    }

    StorageModel add(PersistentVolume volume) {
        volumes.put(volume.getMetadata().getName(), volume);
        return this;
    }

    List<VolumeSyncStep> plan(PersistentVolumeClaim claim) {
        var name = claim.getSpec().getVolumeName();
        return PvcBindingPlanner.plan(
                new PvcBindingState(
                        claim,
                        classes.get(Objects.requireNonNullElse(StorageClasses.of(claim), "")),
                        StorageClasses.defaultClass(classes.values()),
                        name == null ? null : volumes.get(name),
                        List.copyOf(volumes.values()),
                        List.of()));
    }

    List<VolumeSyncStep> plan(PersistentVolume volume) {
        var holder = volume.getSpec().getClaimRef();
        var claim = holder == null ? null : claims.get(holder.getName());
        return PersistentVolumePlanner.plan(
                volume,
                claim != null && claim.getMetadata().getUid().equals(holder.getUid())
                        ? claim
                        : null);
    }

    /** Plans and executes until only Event steps remain, and returns the number of rounds. */
    int settle() {
        for (int round = 0; round < 50; round++) {
            boolean changed = false;
            for (var claim : List.copyOf(claims.values())) {
                changed |= execute(plan(claim));
            }
            for (var volume : List.copyOf(volumes.values())) {
                changed |= execute(plan(volume));
            }
            if (!changed) {
                return round;
            }
        }
        throw new AssertionError("plans never end: " + claims + volumes);
    }

    private boolean execute(List<VolumeSyncStep> steps) {
        boolean changed = false;
        for (var step : steps) {
            changed |= !(step instanceof VolumeSyncStep.RecordEvent);
            execute(step);
        }
        return changed;
    }

    private void execute(VolumeSyncStep step) {
        switch (step) {
            case VolumeSyncStep.SetClass(var claim, var name) ->
                    claim(claim).getSpec().setStorageClassName(name);
            case VolumeSyncStep.SetClaimRef(var volume, var claim) -> {
                if (volume(volume).getSpec().getClaimRef() == null) {
                    annotate(volume(volume), StorageAnnotations.BOUND_BY_CONTROLLER);
                }
                volume(volume).getSpec().setClaimRef(ObjectReferences.toVersion(claim));
            }
            case VolumeSyncStep.BindClaim(var claim, var volume) -> {
                annotate(claim(claim), StorageAnnotations.BIND_COMPLETED);
                if (claim(claim).getSpec().getVolumeName() == null) {
                    annotate(claim(claim), StorageAnnotations.BOUND_BY_CONTROLLER);
                }
                claim(claim).getSpec().setVolumeName(volume);
            }
            case VolumeSyncStep.SetClaimPhase(var claim, var phase, var volume) -> {
                claim(claim).getStatus().setPhase(phase);
                if (volume != null) {
                    claim(claim).getStatus().setCapacity(volume.getSpec().getCapacity());
                }
            }
            case VolumeSyncStep.AnnotateProvisioner(var claim, var provisioner) ->
                    claim(claim)
                            .getMetadata()
                            .getAnnotations()
                            .put(StorageAnnotations.PROVISIONER, provisioner);
            case VolumeSyncStep.Provision(var claim, var storageClass, var node) ->
                    provision(claim, storageClass);
            case VolumeSyncStep.AbandonCopy(var claim, var node) -> {
                erased.add("pvc-" + claim.getMetadata().getUid());
                claims.remove(claim.getMetadata().getName());
            }
            case VolumeSyncStep.RemovePopulatingFinalizer(var claim) ->
                    claim(claim)
                            .getMetadata()
                            .setFinalizers(DirectoryStorageClass.finalizersOf(claim, false));
            case VolumeSyncStep.ExpandVolume(var volume, var size) ->
                    volume(volume).getSpec().setCapacity(Map.of("storage", size));
            case VolumeSyncStep.SetVolumePhase(var volume, var phase, var message) ->
                    volumes.put(
                            volume.getMetadata().getName(),
                            new PersistentVolumeBuilder(volume(volume))
                                    .withNewStatus()
                                    .withPhase(phase)
                                    .endStatus()
                                    .build());
            case VolumeSyncStep.UnbindVolume(var volume, var entirely) -> {
                if (entirely) {
                    volume(volume).getSpec().setClaimRef(null);
                } else {
                    volume(volume).getSpec().getClaimRef().setUid(null);
                }
            }
            case VolumeSyncStep.SetProvisionerFinalizer(var volume, var guarded) -> {
                volume(volume)
                        .getMetadata()
                        .getFinalizers()
                        .remove(DirectoryStorageClass.PROVISIONER_FINALIZER);
                if (guarded) {
                    volume(volume)
                            .getMetadata()
                            .getFinalizers()
                            .add(DirectoryStorageClass.PROVISIONER_FINALIZER);
                }
            }
            case VolumeSyncStep.DeleteVolume(var volume) -> {
                erased.add(volume.getMetadata().getName());
                volumes.remove(volume.getMetadata().getName());
            }
            case VolumeSyncStep.RecordEvent(var object, var warning, var reason, var message) ->
                    events.add(reason + ": " + message);
        }
    }

    private void provision(PersistentVolumeClaim claim, StorageClass storageClass) {
        add(
                volume("pvc-" + claim.getMetadata().getUid(), "1Gi")
                        .editMetadata()
                        .addToAnnotations(
                                StorageAnnotations.PROVISIONED_BY,
                                DirectoryStorageClass.PROVISIONER)
                        .endMetadata()
                        .editSpec()
                        .withCapacity(claim.getSpec().getResources().getRequests())
                        .withAccessModes(claim.getSpec().getAccessModes())
                        .withStorageClassName(storageClass.getMetadata().getName())
                        .withPersistentVolumeReclaimPolicy(storageClass.getReclaimPolicy())
                        .withClaimRef(ObjectReferences.toVersion(claim))
                        .endSpec()
                        .build());
    }

    private static void annotate(HasMetadata object, String annotation) {
        object.getMetadata().getAnnotations().put(annotation, "yes");
    }

    private PersistentVolumeClaim claim(PersistentVolumeClaim seen) {
        return claims.get(seen.getMetadata().getName());
    }

    private PersistentVolume volume(PersistentVolume seen) {
        return volumes.get(seen.getMetadata().getName());
    }

    String phaseOf(String claim) {
        return PvcBindingPlanner.phase(claims.get(claim));
    }

    String volumeOf(String claim) {
        return claims.get(claim).getSpec().getVolumeName();
    }

    void delete(String claim) {
        claims.remove(claim);
    }
}
