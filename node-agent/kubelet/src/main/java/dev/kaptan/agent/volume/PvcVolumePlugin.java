package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.agent.volume.PersistentVolumePlugin.BoundClaim;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.service.DurableFiles;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;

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
    static final String DIRECTORY = "kubernetes.io~claim";

    /** The annotation of a PersistentVolume whose users get a supplemental group. */
    private static final String GID = "pv.beta.kubernetes.io/gid";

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
                        new LocalPersistentVolumePlugin(directories.mounts(), directories.helper()),
                        new HostPathPersistentVolumePlugin(directories.mounts()));
    }

    @Override
    public String directory() {
        return DIRECTORY;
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
        var claimed = resolve(setup);
        Path hostPath;
        try {
            hostPath = type(claimed.volume()).prepare(claimed);
        } catch (IOException | PodConfigException | KubernetesClientException e) {
            throw VolumeException.setUp(claimed.volume().getMetadata().getName(), e);
        }
        var gid = claimed.volume().getMetadata().getAnnotations().getOrDefault(GID, "");
        if (gid.matches("[0-9]{1,10}")) {
            var file = groupFile(setup.pod(), setup.volume());
            Files.createDirectories(file.getParent());
            DurableFiles.write(file, gid);
        }
        if (claimed.spec().getLocal() != null) { // for the KubeletPodsView
            var name = claimed.volume().getMetadata().getName();
            replace(
                    directories.volume(
                            PodAccessors.uid(setup.pod()), "kubernetes.io~local-volume", name),
                    hostPath);
        }
        replace(link, hostPath);
    }

    private static void replace(Path link, Path target) throws IOException {
        Files.createDirectories(link.getParent());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, target);
    }

    private BoundClaim resolve(VolumeSetupContext setup) {
        try {
            var resolver = new ClaimResolver(claims);
            var claim = resolver.claim(setup.pod(), setup.volume());
            requireSameMode(setup, claim);
            return new BoundClaim(
                    setup.pod(),
                    claim,
                    resolver.volume(claim),
                    readOnly(setup.volume()),
                    setup.remount());
        } catch (PodConfigException e) {
            throw VolumeException.unresolved(setup.volume().getName(), e);
        }
    }

    @Override
    public List<Long> supplementalGroups(Pod pod, Volume volume) throws IOException {
        var file = groupFile(pod, volume);
        return Files.exists(file) ? List.of(Long.valueOf(Files.readString(file))) : List.of();
    }

    private Path groupFile(Pod pod, Volume volume) {
        return directories.pluginState(PodAccessors.uid(pod), directory(), volume.getName());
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
                    .refresh(
                            new BoundClaim(
                                    setup.pod(), claim, volume, readOnly(setup.volume()), true));
        }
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
