package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.ConfigMapAndSecretWatcher;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.runtime.host.DirectoryUsage;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.FileErrors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sets up, refreshes and removes Pod volumes, using a {@link VolumePlugin} for each type. */
public final class VolumeManager {
    private final PodDirectories directories;
    private final VolumePluginRegistry plugins;
    private final ConfigMapAndSecretSource configSource;
    private final ConfigMapAndSecretWatcher watcher;
    private final ProjectedTokenCache tokens;
    private final CertificateProjector certificates;
    private final CsiMounter drivers;
    private final ImageVolumeStore images;
    private final VolumeOperationListener listener;
    private final KubeletPodsView view;

    /** The names of the volumes that have been set up, by Pod UID. */
    private final Map<String, Set<String>> mounted = new ConcurrentHashMap<>();

    /**
     * @param configSource reads ConfigMaps and Secrets for Pods that are starting
     * @param watcher watches them for Pods that are already running
     */
    public VolumeManager(
            PodDirectories directories,
            ConfigMapAndSecretSource configSource,
            ConfigMapAndSecretWatcher watcher,
            VolumeBackends backends,
            VolumeOperationListener listener) {
        this.listener = listener;
        this.directories = directories;
        this.plugins = new VolumePluginRegistry(directories, backends);
        this.configSource = configSource;
        this.watcher = watcher;
        this.tokens = backends.tokens();
        this.certificates = backends.certificates();
        this.drivers = backends.drivers();
        this.images = backends.images();
        this.view = new KubeletPodsView(directories, drivers.directory());
    }

    /**
     * Sets up the volumes that containers use, from the current API objects. Idempotent. A volume
     * that cannot be updated keeps its files.
     *
     * @param warnings receives the reason and message of each warning Event
     * @throws VolumeException for the first volume that cannot be set up
     */
    public void prepare(Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings) {
        view.startFor(pod, this::uids);
        forEach(
                pod,
                addresses,
                configSource,
                warnings,
                setup -> {
                    try {
                        run(setup, VolumePlugin::prepare);
                    } catch (VolumeException e) {
                        if (!setup.remount() || !plugins.of(setup.volume()).outlivesItsSource()) {
                            throw e;
                        }
                        e.report(warnings);
                    }
                });
        view.update(PodAccessors.uid(pod));
    }

    /**
     * Updates the volumes of a running Pod. Continues after a failed volume, so that the service
     * account token, usually the last volume, is still renewed.
     */
    public void refresh(Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings) {
        forEach(
                pod,
                addresses,
                watcher.watchFor(PodAccessors.uid(pod)),
                warnings,
                setup -> run(setup, VolumePlugin::refresh));
    }

    /** Returns whether any of the Pod's volumes needs periodic {@link #refresh} calls. */
    public boolean needsRefresh(Pod pod) {
        return PodAccessors.usedVolumes(pod).stream()
                .anyMatch(volume -> plugins.of(volume).needsRefresh());
    }

    /**
     * Returns the resourceVersions of the ConfigMaps and Secrets in a Pod's volumes, and watches
     * them until {@link #release}. Callers use the versions to detect changes that need a {@link
     * #refresh}.
     */
    public List<String> sourceVersions(Pod pod) {
        var sources =
                new ConfigMapAndSecretProjector(
                        watcher.watchFor(PodAccessors.uid(pod)), pod.getMetadata().getNamespace());
        return PodAccessors.usedVolumes(pod).stream()
                .flatMap(volume -> plugins.of(volume).sourceVersions(sources, volume).stream())
                .toList();
    }

    private interface VolumeOperation {
        void run(VolumePlugin plugin, VolumeSetupContext setup) throws IOException;
    }

    private void forEach(
            Pod pod,
            PodAddresses addresses,
            ConfigMapAndSecretSource from,
            BiConsumer<String, String> warnings,
            Consumer<VolumeSetupContext> operation) {
        var uid = PodAccessors.uid(pod);
        createPodDirectory(uid);
        var sources = new ConfigMapAndSecretProjector(from, pod.getMetadata().getNamespace());
        var names = mounted.computeIfAbsent(uid, absent -> ConcurrentHashMap.newKeySet());
        VolumeException.forEachVolume(
                pod,
                warnings,
                volume -> {
                    boolean remount = names.contains(volume.getName());
                    operation.accept(
                            new VolumeSetupContext(
                                    pod, volume, addresses, sources, remount, warnings));
                    names.add(volume.getName());
                });
    }

    private void run(VolumeSetupContext setup, VolumeOperation volumeOperation) {
        try {
            var plugin = plugins.of(setup.volume());
            long start = System.nanoTime();
            boolean done = false;
            try {
                volumeOperation.run(plugin, setup);
                done = true;
            } finally {
                listener.onAttempt(name(plugin), Duration.ofNanos(System.nanoTime() - start), done);
            }
        } catch (IOException | PodConfigException | KubernetesClientException e) {
            throw VolumeException.setUp(setup.volume().getName(), e);
        }
    }

    private static String name(VolumePlugin plugin) {
        return plugin.directory().replace('~', '/');
    }

    /**
     * Returns upstream's plugin name for a volume, for example {@code kubernetes.io/secret}.
     *
     * @throws PodConfigException for an unsupported volume type
     */
    public String type(Volume volume) {
        return name(plugins.of(volume));
    }

    /** Creates the Pod's directory, which marks the Pod as this agent's; see {@link #owns}. */
    private void createPodDirectory(String uid) {
        try {
            Files.createDirectories(directories.of(uid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns whether this agent started the Pod. The container engine may also run Pods of another
     * cluster's node with the same name.
     */
    public boolean owns(String uid) {
        return PodDirectories.isUid(uid) && Files.isDirectory(directories.of(uid));
    }

    /** Returns the host path of a prepared volume. */
    Path path(Pod pod, Volume volume) {
        try {
            return plugins.of(volume).path(pod, volume);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a small file from one of the Pod's volumes. Returns "" if it does not exist.
     *
     * @throws PodConfigException if the file cannot be read safely
     */
    public String readFile(Pod pod, String volumeName, String file) {
        var volume = VolumeReferenceChecker.envFileVolume(pod, volumeName);
        try {
            return VolumeFileReader.read(path(pod, volume), file);
        } catch (NoSuchFileException absent) {
            return "";
        } catch (IOException e) {
            throw PodConfigException.of(
                    "cannot read \"%s\" in volume \"%s\": %s"
                            .formatted(file, volumeName, FileErrors.message(e)));
        }
    }

    /** Returns the groups that the Pod's prepared volumes add to its containers. */
    public List<Long> supplementalGroups(Pod pod) {
        var groups = new ArrayList<Long>();
        try {
            for (var volume : PodAccessors.usedVolumes(pod)) {
                groups.addAll(plugins.of(volume).supplementalGroups(pod, volume));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return groups;
    }

    /** Returns whether the volume is read-only for containers. */
    boolean readOnly(Volume volume) {
        return plugins.of(volume).readOnly(volume);
    }

    /** Returns the usage of a volume, or null if it is unknown. May block indefinitely. */
    public @Nullable VolumeStats stats(Pod pod, Volume volume) throws IOException {
        return plugins.of(volume).stats(pod, volume);
    }

    /** Returns the bytes in disk-backed {@code emptyDir} volumes, by volume name. */
    public Map<String, Long> emptyDirUsage(Pod pod) {
        return emptyDirs(pod, DirectoryUsage::of);
    }

    /** Returns the number of files in disk-backed {@code emptyDir} volumes, by volume name. */
    public Map<String, Long> emptyDirFiles(Pod pod) {
        return emptyDirs(pod, DirectoryUsage::files);
    }

    private Map<String, Long> emptyDirs(Pod pod, Function<Path, @Nullable Long> measure) {
        var usage = new HashMap<String, Long>();
        for (var volume : pod.getSpec().getVolumes()) {
            if (volume.getEmptyDir() != null) {
                var path = path(pod, volume);
                var used = isOnDisk(path) ? measure.apply(path) : null;
                if (used != null) {
                    usage.put(volume.getName(), used);
                }
            }
        }
        return usage;
    }

    private static boolean isOnDisk(Path volume) {
        try {
            return Files.isDirectory(volume) && !HostMounts.isMountPoint(volume);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Unmounts a Pod's CSI volumes after its containers have terminated, so that other Pods can use
     * them. Idempotent.
     */
    public void release(String uid) {
        watcher.release(uid);
        mounted.remove(uid);
        try {
            if (drivers.hasVolumes(uid)) {
                HostMounts.unmountBelow(directories.subPaths(uid), directories.helper());
                drivers.release(uid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(FileErrors.message(e), e);
        }
    }

    /** Deletes all of a Pod's data from this node. Idempotent. */
    public void remove(String uid) {
        release(uid);
        tokens.forget(uid);
        certificates.forget(uid);
        try {
            view.remove(
                    uid,
                    () -> {
                        HostMounts.unmountBelow(directories.of(uid), directories.helper());
                        SafeTreeRemover.remove(directories.all(), uid);
                    });
            images.removeUnused();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the UIDs of the Pods that have data on this node's disk. */
    public Set<String> uids() {
        try {
            return directories.uids();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
