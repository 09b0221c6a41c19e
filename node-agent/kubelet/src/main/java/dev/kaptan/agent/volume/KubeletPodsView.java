package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.KubeletDirectory;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.runtime.host.PrivateDirectories;
import dev.kaptan.service.DurableFiles;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Shows the volumes of all Pods in {@code /var/lib/kubelet/pods}, where backup agents read them
 * (ADR 106). Each is a bind mount, so a node starts this only when a Pod first mounts that
 * directory. CSI volumes are there already.
 */
final class KubeletPodsView {

    private static final Logger LOG = LoggerFactory.getLogger(KubeletPodsView.class);

    /** The directories of the volume types that the kubelet keeps in a Pod's directory. */
    private static final List<String> TYPES =
            Stream.of(
                            "configmap",
                            "downward-api",
                            "empty-dir",
                            "local-volume",
                            "nfs",
                            "nfs-claim",
                            "projected",
                            "secret")
                    .map("volumes/kubernetes.io~"::concat)
                    .toList();

    private final PodDirectories directories;
    private final KubeletDirectory kubelet;
    private final KeyedMutex locks = new KeyedMutex();

    KubeletPodsView(PodDirectories directories, KubeletDirectory kubelet) {
        this.directories = directories;
        this.kubelet = kubelet;
    }

    /** Exists once the view is in use, so that it stays so when the agent restarts. */
    private Path marker() {
        return directories.all().resolveSibling("pods-shown");
    }

    /** Shows all Pods of the node if this one mounts their directory. */
    void startFor(Pod pod, Supplier<Collection<String>> uids) {
        if (pod.getSpec().getVolumes().stream().noneMatch(volume -> readsPods(pod, volume))) {
            return;
        }
        try {
            if (!Files.exists(marker())) {
                DurableFiles.write(marker(), "");
            }
        } catch (IOException e) {
            LOG.warn("/var/lib/kubelet/pods does not show the Pods: {}", e.toString());
        }
        uids.get().forEach(this::update);
    }

    /** A CSI driver mounts the directory bidirectionally, and needs only its own volumes. */
    private boolean readsPods(Pod pod, Volume volume) {
        if (volume.getHostPath() == null) {
            return false;
        }
        var path = kubelet.toHostPath(Path.of(volume.getHostPath().getPath()));
        return kubelet.contains(path)
                && (path.startsWith(kubelet.pods()) || kubelet.pods().startsWith(path))
                && pod.getSpec().getContainers().stream()
                        .flatMap(container -> container.getVolumeMounts().stream())
                        .noneMatch(mount ->
                                mount.getName().equals(volume.getName())
                                        && "Bidirectional".equals(mount.getMountPropagation()));
    }

    /** Shows a Pod's current volumes. Idempotent. A failure does not keep the Pod from running. */
    void update(String uid) {
        if (!Files.exists(marker())) {
            return;
        }
        try {
            locks.withLock(uid, () -> show(uid));
        } catch (IOException e) {
            LOG.warn("/var/lib/kubelet/pods lacks volumes of the Pod {}: {}", uid, e.getMessage());
        }
    }

    private void show(String uid) throws IOException {
        var source = directories.of(uid);
        if (!Files.isDirectory(source)) {
            return;
        }
        var target = PrivateDirectories.create(kubelet.pods().resolve(uid));
        for (var type : TYPES) {
            for (var name : names(source.resolve(type))) {
                bind(source.resolve(type).resolve(name), target.resolve(type).resolve(name));
            }
        }
    }

    /** Leaves no empty directory if it fails, because an agent would back that up instead. */
    private void bind(Path volume, Path target) throws IOException {
        if (!Files.isDirectory(volume)
                || Files.exists(target) && Files.isSameFile(volume, target)) {
            return;
        }
        kubelet.makeSharedMount(); // later, it would hide this mount
        HostMounts.detachBelow(target);
        Files.createDirectories(target);
        var failure = HostMounts.mount("--bind", volume.toString(), target.toString());
        if (failure != null) {
            Files.delete(target);
            throw new IOException(failure);
        }
    }

    /** Removes a Pod from the view, and keeps it out until its own directory is deleted. */
    void remove(String uid, KeyedMutex.LockedOperation deletion) throws IOException {
        locks.withLock(
                uid,
                () -> {
                    if (Files.exists(marker())) {
                        hide(kubelet.pods().resolve(directories.of(uid).getFileName()));
                    }
                    deletion.run();
                });
    }

    /** Deletes only empty directories, because the mounts hold data that outlives the Pod. */
    private static void hide(Path pod) throws IOException {
        for (var type : TYPES) {
            var directory = pod.resolve(type);
            HostMounts.detachBelow(directory);
            for (var name : names(directory)) {
                deleteIfEmpty(directory.resolve(name));
            }
            deleteIfEmpty(directory);
        }
        deleteIfEmpty(pod.resolve("volumes"));
        deleteIfEmpty(pod);
    }

    private static void deleteIfEmpty(Path directory) throws IOException {
        try {
            Files.deleteIfExists(directory);
        } catch (DirectoryNotEmptyException e) {
            LOG.debug("{} has files of another Pod, and stays", directory);
        }
    }

    private static String[] names(Path directory) {
        return Objects.requireNonNullElse(directory.toFile().list(), new String[0]);
    }
}
