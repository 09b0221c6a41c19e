package dev.kaptan.agent.worker;

import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.device.DraManager;
import dev.kaptan.agent.deviceplugin.DeviceManager;
import dev.kaptan.agent.environment.EnvironmentResolver;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.reference.ConfigMapAndSecretWatcher;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.volume.ContainerMountResolver;
import dev.kaptan.agent.volume.ImageVolumeStore;
import dev.kaptan.agent.volume.KubeletManagedFileWriter;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.VolumeManager;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The host on which the agent runs, with its disk, volume drivers and image registries. */
public record LocalPodHost(
        PodDirectories directories,
        VolumeManager volumes,
        KubeletManagedFileWriter files,
        ContainerMountResolver mountResolver,
        ImagePuller images,
        ImageVolumeStore imageVolumes,
        DraManager devices,
        DeviceManager devicePlugins,
        ConfigMapAndSecretWatcher watcher)
        implements PodHost {

    private static final int MAX_TERMINATION_MESSAGE_BYTES = 4096;

    @Override
    public void prepareVolumes(
            Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings) {
        volumes.prepare(pod, addresses, warnings);
    }

    @Override
    public boolean volumesNeedRefresh(Pod pod) {
        return volumes.needsRefresh(pod);
    }

    @Override
    public void refreshVolumes(
            Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings) {
        volumes.refresh(pod, addresses, warnings);
    }

    @Override
    public List<String> volumeSourceVersions(Pod pod) {
        return volumes.sourceVersions(pod);
    }

    @Override
    public void watchReferences(Pod pod) {
        volumes.sourceVersions(pod);
        EnvironmentResolver.readReferences(pod, watcher.watchFor(PodAccessors.uid(pod)));
    }

    @Override
    public void releaseVolumes(String uid) {
        volumes.release(uid);
    }

    @Override
    public void prepareDevices(Pod pod) throws IOException {
        devices.prepare(pod);
    }

    @Override
    public void releaseDevices(String uid) throws IOException {
        devices.release(uid);
    }

    @Override
    public Image ensureImage(Pod pod, PodContainer container, BiConsumer<String, String> events) {
        return images.ensure(pod, container, events);
    }

    @Override
    public List<String> pullInputs(Pod pod, String container, String image) {
        var spec = PodContainer.named(pod, container);
        return images.inputs(
                pod,
                image,
                spec != null && spec.image().equals(image)
                        ? spec.spec().getImagePullPolicy()
                        : null);
    }

    @Override
    public void ensureImageVolume(Pod pod, Volume volume, BiConsumer<String, String> events) {
        imageVolumes.ensure(pod, volume, events);
    }

    @Override
    public List<String> writeManagedFiles(Pod pod, Sandbox sandbox) {
        return files.write(pod, sandbox.id(), SandboxSpecFactory.hostname(pod), sandbox.ips());
    }

    @Override
    public List<Long> volumeGroups(Pod pod) {
        return volumes.supplementalGroups(pod);
    }

    @Override
    public List<Mount> mounts(
            Pod pod, PodContainer container, int attempt, Map<String, String> env) {
        return mountResolver.of(pod, container, attempt, env);
    }

    @Override
    public String readEnvFile(Pod pod, FileKeySelector selector) {
        return volumes.readFile(pod, selector.getVolumeName(), selector.getPath());
    }

    @Override
    public ContainerSpec addDevices(ContainerSpec spec, Pod pod, PodContainer container) {
        var blockVolumes = mountResolver.devices(pod, container);
        var withVolumes = spec.withDevices(List.of(), List.of(), blockVolumes);
        return devices.addTo(devicePlugins.addTo(withVolumes, pod, container), pod, container);
    }

    @Override
    public String terminationMessage(Container container) {
        var file =
                directories.terminationLog(
                        container.pod().uid(), container.name(), container.attempt());
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MAX_TERMINATION_MESSAGE_BYTES));
            return new String(in.readNBytes(MAX_TERMINATION_MESSAGE_BYTES), StandardCharsets.UTF_8);
        } catch (IOException absent) {
            return "";
        }
    }

    @Override
    public boolean isStopping() {
        return new NodeStopMarker(directories.node()).isSet();
    }

    @Override
    public boolean owns(String uid) {
        return volumes.owns(uid);
    }

    @Override
    public Set<String> uids() {
        return volumes.uids();
    }

    @Override
    public void remove(String uid) {
        volumes.remove(uid);
    }
}
