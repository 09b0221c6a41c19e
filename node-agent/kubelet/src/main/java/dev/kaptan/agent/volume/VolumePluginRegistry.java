package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;

import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/** The volume plugins that this agent supports. */
final class VolumePluginRegistry {
    private final List<VolumePlugin> all;

    VolumePluginRegistry(PodDirectories directories, VolumeBackends backends) {
        var fields = new DownwardApiProjector(backends.resources());
        all =
                List.of(
                        new EmptyDirVolumePlugin(directories),
                        new HostPathVolumePlugin(
                                backends.drivers().directory(),
                                directories.redirects(),
                                directories.mounts()),
                        new ConfigMapVolumePlugin(directories),
                        new SecretVolumePlugin(directories),
                        new DownwardApiVolumePlugin(directories, fields),
                        new ProjectedVolumePlugin(
                                directories, fields, backends.tokens(), backends.certificates()),
                        new NfsVolumePlugin(directories),
                        new CsiInlineVolumePlugin(backends.drivers()),
                        new ImageVolumePlugin(backends.images()),
                        new PvcVolumePlugin(directories, backends.claims(), backends.drivers()));
    }

    /**
     * Returns the plugin that handles the volume.
     *
     * @throws PodConfigException if the volume type is not supported
     */
    VolumePlugin of(Volume volume) {
        return all.stream()
                .filter(plugin -> plugin.handles(volume))
                .findFirst()
                .orElseThrow(() ->
                        PodConfigException.of(
                                "volumes of this type are not supported by this node"));
    }
}
