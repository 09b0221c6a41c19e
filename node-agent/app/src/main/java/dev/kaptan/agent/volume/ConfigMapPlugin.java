package dev.kaptan.agent.volume;

import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/** {@code configMap}: a file for each key. */
final class ConfigMapPlugin extends FilesPlugin {

    ConfigMapPlugin(PodDirectories directories) {
        super(directories);
    }

    @Override
    public String directory() {
        return "kubernetes.io~configmap";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getConfigMap() != null;
    }

    @Override
    List<VolumeFile> files(VolumeSetup setup) {
        var source = setup.volume().getConfigMap();
        return setup.sources()
                .configMap(
                        new VolumeSources.Selection(
                                source.getName(),
                                source.getItems(),
                                source.getOptional(),
                                mode(source.getDefaultMode())));
    }

    @Override
    public List<String> sourceVersions(VolumeSources sources, Volume volume) {
        return List.of(sources.configMapVersion(volume.getConfigMap().getName()));
    }
}
