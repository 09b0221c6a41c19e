package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.reference.ConfigSource;
import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.runtime.host.HostMounts;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Makes, refreshes and removes the volumes of Pods; each type has a {@link VolumePlugin}. */
public final class VolumeManager {
    private final PodDirectories directories;
    private final VolumePluginRegistry plugins;
    private final ConfigSource references;
    private final ConfigSource recent;
    private final TokenCache tokens;
    private final CsiMounter drivers;
    private final ImageVolumeStore images;
    private final VolumeOperationListener log;

    /**
     * @param references for Pods that start
     * @param recent for running Pods, whose volumes may be updated later
     */
    public VolumeManager(
            PodDirectories directories,
            ConfigSource references,
            ConfigSource recent,
            ResourceFieldResolver resources,
            TokenCache tokens,
            PersistentVolumeReader claims,
            CsiMounter drivers,
            ImageVolumeStore images,
            VolumeOperationListener log) {
        this.log = log;
        this.directories = directories;
        this.plugins = new VolumePluginRegistry(directories, resources, tokens, claims, drivers, images);
        this.references = references;
        this.recent = recent;
        this.tokens = tokens;
        this.drivers = drivers;
        this.images = images;
    }

    /**
     * Makes what is missing, of what the API says now. Idempotent. Returns what users should know
     * of volumes that are not quite as they asked.
     *
     * @throws VolumeException for the first volume that cannot be made
     */
    public List<String> prepare(Pod pod, PodAddresses addresses) {
        var warnings = new ArrayList<String>();
        for (var setup : setups(pod, addresses, references, warnings)) {
            run(setup, VolumePlugin::prepare);
        }
        return warnings;
    }

    /**
     * As {@link #prepare}, for a Pod that runs. A volume that fails holds up no other: the last one
     * is the token of the Pod's service account, as a rule, which would expire.
     */
    public List<String> refresh(Pod pod, PodAddresses addresses) {
        var warnings = new ArrayList<String>();
        @Nullable RuntimeException failure = null;
        for (var setup : setups(pod, addresses, recent, warnings)) {
            try {
                run(setup, VolumePlugin::refresh);
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return warnings;
    }

    /** Whether {@link #refresh} may ever have something to do. */
    public boolean followsApi(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .anyMatch(volume -> plugins.of(volume).followsApi());
    }

    /** What {@link #refresh} would read; it has something to do only where this has changed. */
    public List<String> sourceVersions(Pod pod) {
        var sources = new ConfigFileSources(recent, pod.getMetadata().getNamespace());
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> plugins.of(volume).sourceVersions(sources, volume).stream())
                .toList();
    }

    private interface VolumeOperation {
        void run(VolumePlugin plugin, VolumeSetupContext setup) throws IOException;
    }

    private List<VolumeSetupContext> setups(
            Pod pod, PodAddresses addresses, ConfigSource from, List<String> warnings) {
        claim(PodAccessors.uid(pod));
        var sources = new ConfigFileSources(from, pod.getMetadata().getNamespace());
        return pod.getSpec().getVolumes().stream()
                .map(volume -> new VolumeSetupContext(pod, volume, addresses, sources, warnings))
                .toList();
    }

    private void run(VolumeSetupContext setup, VolumeOperation work) {
        try {
            var plugin = plugins.of(setup.volume());
            long start = System.nanoTime();
            boolean done = false;
            try {
                work.run(plugin, setup);
                done = true;
            } finally {
                log.tried(name(plugin), Duration.ofNanos(System.nanoTime() - start), done);
            }
        } catch (IOException | PodConfigException | KubernetesClientException e) {
            throw VolumeException.setUp(setup.volume().getName(), e);
        }
    }

    private static String name(VolumePlugin plugin) {
        return plugin.directory().replace('~', '/');
    }

    /**
     * How upstream names the type of a volume, for example {@code kubernetes.io/secret}.
     * @throws PodConfigException for a type that this agent does not know
     */
    public String type(Volume volume) {
        return name(plugins.of(volume));
    }

    /** The directory name identifies the Pod, see {@link #owns}. */
    private void claim(String uid) {
        try {
            Files.createDirectories(directories.of(uid));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Whether this agent started the Pod. Other clusters may run nodes of the same name on the same
     * engine; what they started is theirs.
     */
    public boolean owns(String uid) {
        return PodDirectories.isUid(uid) && Files.isDirectory(directories.of(uid));
    }

    /** Where a prepared volume lies on the host. */
    Path path(Pod pod, Volume volume) {
        try {
            return plugins.of(volume).path(pod, volume);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether containers may only read it. */
    boolean readOnly(Volume volume) {
        return plugins.of(volume).readOnly(volume);
    }

    /** How full a volume is; null where that is not known. May take for ever. */
    public @Nullable VolumeStats stats(Pod pod, Volume volume) throws IOException {
        return plugins.of(volume).stats(pod, volume);
    }

    /** Bytes in volumes of type {@code emptyDir} that lie on disk, by the names of the volumes. */
    public Map<String, Long> emptyDirUsage(Pod pod) {
        return emptyDirs(pod, DirectoryUsage::of);
    }

    /** How many files there are in the same volumes. */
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
            return Files.isDirectory(volume) && !HostMounts.has(volume);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Gives volumes back that others may wait for, once all containers of the Pod have ended.
     * Idempotent.
     */
    public void release(String uid) {
        try {
            if (drivers.has(uid)) {
                HostMounts.removeBelow(directories.subPaths(uid));
                drivers.release(uid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Deletes everything of a Pod from this node. Idempotent. */
    public void remove(String uid) {
        release(uid);
        tokens.forget(uid);
        try {
            HostMounts.removeBelow(directories.of(uid));
            SafeTreeRemover.remove(directories.all(), uid);
            images.removeUnused();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The Pods that have something on this node's disk. */
    public Set<String> uids() {
        var uids = new HashSet<String>();
        if (!Files.isDirectory(directories.all())) {
            return uids;
        }
        try (var entries = Files.newDirectoryStream(directories.all())) {
            entries.forEach(entry -> uids.add(entry.getFileName().toString()));
            uids.removeIf(name -> !PodDirectories.isUid(name));
            return uids;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
