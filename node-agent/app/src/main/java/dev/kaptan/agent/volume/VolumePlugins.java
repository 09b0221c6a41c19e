package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiVolumes;
import dev.kaptan.agent.reference.ClaimedVolumes;
import dev.kaptan.agent.reference.ConfigException;
import dev.kaptan.agent.reference.ResourceFields;

import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/** The types of volumes that this agent makes. */
final class VolumePlugins {
    private final List<VolumePlugin> all;

    VolumePlugins(
            PodDirectories directories,
            ResourceFields resources,
            TokenCache tokens,
            ClaimedVolumes claims,
            CsiVolumes drivers,
            ImageVolumes images) {
        var fields = new PodFieldFiles(resources);
        all =
                List.of(
                        new EmptyDirPlugin(directories),
                        new HostPathPlugin(drivers.directory()),
                        new ConfigMapPlugin(directories),
                        new SecretPlugin(directories),
                        new DownwardApiPlugin(directories, fields),
                        new ProjectedPlugin(directories, fields, tokens),
                        new NfsPlugin(directories),
                        new CsiPlugin(drivers),
                        new ImagePlugin(images),
                        new ClaimPlugin(directories, claims, drivers));
    }

    /**
     * @throws ConfigException for a type that this agent does not know
     */
    VolumePlugin of(Volume volume) {
        return all.stream()
                .filter(plugin -> plugin.handles(volume))
                .findFirst()
                .orElseThrow(() ->
                        ConfigException.of("volumes of this type are not supported by this node"));
    }
}
