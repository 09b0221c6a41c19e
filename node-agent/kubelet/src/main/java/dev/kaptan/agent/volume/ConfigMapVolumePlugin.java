package dev.kaptan.agent.volume;

import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The {@code configMap} volume plugin: one file for each key. */
final class ConfigMapVolumePlugin extends AtomicWriterVolumePlugin {

    ConfigMapVolumePlugin(PodDirectories directories) {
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
    void createRoot(Path root) throws IOException {
        DirectoryModes.create(root, 0777); // the kubelet keeps only this type on disk
    }

    @Override
    List<VolumeFile> files(VolumeSetupContext setup) {
        var source = setup.volume().getConfigMap();
        return setup.sources()
                .configMap(
                        new ConfigMapAndSecretProjector.KeySelection(
                                source.getName(),
                                source.getItems(),
                                source.getOptional(),
                                mode(source.getDefaultMode())));
    }

    @Override
    public List<String> sourceVersions(ConfigMapAndSecretProjector sources, Volume volume) {
        return List.of(sources.configMapVersion(volume.getConfigMap().getName()));
    }
}
