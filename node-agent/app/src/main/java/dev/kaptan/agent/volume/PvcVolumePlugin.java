package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.agent.volume.PersistentVolumePlugin.BoundClaim;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The {@code persistentVolumeClaim} and {@code ephemeral} volume plugin. Delegates to a {@link
 * PersistentVolumePlugin}. A symlink in the Pod's directory points to the bound volume, so removing
 * the Pod keeps the data.
 */
final class PvcVolumePlugin implements VolumePlugin {
    private final PodDirectories directories;
    private final PersistentVolumeReader claims;
    private final List<PersistentVolumePlugin> types;

    PvcVolumePlugin(PodDirectories directories, PersistentVolumeReader claims, CsiMounter drivers) {
        this.directories = directories;
        this.claims = claims;
        this.types =
                List.of(
                        new CsiPersistentVolumePlugin(drivers),
                        new NfsPersistentVolumePlugin(directories),
                        new LocalPersistentVolumePlugin(),
                        new HostPathPersistentVolumePlugin());
    }

    @Override
    public String directory() {
        return "kubernetes.io~claim";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null;
    }

    /**
     * Prepares the claim's bound volume. Does nothing if it is ready, because claims are never
     * rebound.
     */
    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        var link = link(setup.pod(), setup.volume());
        if (isReady(link)) {
            return;
        }
        var claim = claim(setup);
        requireSameMode(setup, claim);
        var claimed = new BoundClaim(setup.pod(), claim, volume(claim), readOnly(setup.volume()));
        var hostPath = type(claimed.volume()).prepare(claimed);
        Files.createDirectories(link.getParent());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, hostPath);
    }

    /**
     * Checks that a block volume is used in volumeDevices, and a file system volume in
     * volumeMounts.
     */
    private static void requireSameMode(VolumeSetupContext setup, PersistentVolumeClaim claim) {
        var name = setup.volume().getName();
        boolean block = "Block".equals(claim.getSpec().getVolumeMode());
        boolean taken =
                Stream.concat(
                                setup.pod().getSpec().getInitContainers().stream(),
                                setup.pod().getSpec().getContainers().stream())
                        .anyMatch(container -> usesVolume(container, name, !block));
        if (taken) {
            throw PodConfigException.of(
                    "volume %s has volumeMode %s, but is specified in %s"
                            .formatted(
                                    name,
                                    block ? "Block" : "Filesystem",
                                    block ? "volumeMounts" : "volumeDevices"));
        }
    }

    private static boolean usesVolume(Container container, String volume, boolean asDevice) {
        return asDevice
                ? container.getVolumeDevices().stream()
                        .anyMatch(device -> device.getName().equals(volume))
                : container.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getName().equals(volume));
    }

    private boolean isReady(Path link) throws IOException {
        if (!Files.isSymbolicLink(link)) {
            return false;
        }
        var hostPath = Files.readSymbolicLink(link);
        return typeAt(hostPath).isReady(hostPath);
    }

    private PersistentVolumePlugin typeAt(Path hostPath) {
        return types.stream().filter(type -> type.manages(hostPath)).findFirst().orElseThrow();
    }

    private PersistentVolumePlugin type(PersistentVolume volume) {
        boolean block = "Block".equals(volume.getSpec().getVolumeMode());
        return types.stream()
                .filter(type -> type.handles(volume.getSpec()))
                .filter(type -> !block || type.supportsBlockMode())
                .findFirst()
                .orElseThrow(() ->
                        PodConfigException.of(
                                "PV %s is of a type that is not supported by this node%s"
                                        .formatted(
                                                volume.getMetadata().getName(),
                                                block ? " as a block device" : "")));
    }

    @Override
    public boolean needsRefresh() {
        return true;
    }

    /** Refreshes the bound volume. Does nothing if the claim or volume no longer exists. */
    @Override
    public void refresh(VolumeSetupContext setup) throws IOException {
        var link = link(setup.pod(), setup.volume());
        if (!Files.isSymbolicLink(link) || !typeAt(Files.readSymbolicLink(link)).needsRefresh()) {
            return;
        }
        var claim =
                claims.claim(
                        setup.pod().getMetadata().getNamespace(),
                        Objects.requireNonNull(PodVolumeClaims.name(setup.pod(), setup.volume())));
        var volume = claim == null ? null : claims.volume(claim.getSpec().getVolumeName());
        if (claim != null && volume != null) {
            type(volume)
                    .refresh(new BoundClaim(setup.pod(), claim, volume, readOnly(setup.volume())));
        }
    }

    private PersistentVolume volume(PersistentVolumeClaim claim) {
        var meta = claim.getMetadata();
        var name = claim.getSpec().getVolumeName();
        if (name == null
                || name.isEmpty()
                || claim.getStatus() == null
                || !"Bound".equals(claim.getStatus().getPhase())) {
            throw PodConfigException.of(
                    "error processing PVC %s/%s: PVC is not bound"
                            .formatted(meta.getNamespace(), meta.getName()));
        }
        var volume = claims.volume(name);
        if (volume == null) {
            throw PodConfigException.notFound("persistentvolume", name);
        }
        var holder = volume.getSpec().getClaimRef();
        if (holder == null || !Objects.equals(holder.getUid(), meta.getUid())) {
            throw PodConfigException.of(
                    "PV %s is bound to a different claim than %s/%s"
                            .formatted(name, meta.getNamespace(), meta.getName()));
        }
        return volume;
    }

    private PersistentVolumeClaim claim(VolumeSetupContext setup) {
        var pod = setup.pod().getMetadata();
        var name = Objects.requireNonNull(PodVolumeClaims.name(setup.pod(), setup.volume()));
        var claim = claims.claim(pod.getNamespace(), name);
        if (claim == null) {
            throw PodConfigException.notFound("persistentvolumeclaim", name);
        }
        if (OwnerReferences.isTerminating(claim)) {
            throw PodConfigException.of(
                    "can't start pod because PVC %s/%s is being deleted"
                            .formatted(pod.getNamespace(), name));
        }
        if (setup.volume().getEphemeral() != null
                && claim.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> setup.uid().equals(owner.getUid()))) {
            throw PodConfigException.of(
                    "PVC %s/%s was not created for pod %s/%s (pod is not owner)"
                            .formatted(
                                    pod.getNamespace(), name, pod.getNamespace(), pod.getName()));
        }
        return claim;
    }

    @Override
    public @Nullable VolumeStats stats(Pod pod, Volume volume) throws IOException {
        var link = link(pod, volume);
        if (!Files.isSymbolicLink(link)) {
            return null; // not set up yet
        }
        var hostPath = Files.readSymbolicLink(link);
        return HostPathTypeChecker.isBlockDevice(hostPath)
                ? null
                : typeAt(hostPath).stats(hostPath);
    }

    @Override
    public Path path(Pod pod, Volume volume) throws IOException {
        return Files.readSymbolicLink(link(pod, volume));
    }

    private Path link(Pod pod, Volume volume) {
        return directories.volume(PodAccessors.uid(pod), directory(), volume.getName());
    }

    @Override
    public boolean readOnly(Volume volume) {
        var claim = volume.getPersistentVolumeClaim();
        return claim != null && Boolean.TRUE.equals(claim.getReadOnly());
    }
}
