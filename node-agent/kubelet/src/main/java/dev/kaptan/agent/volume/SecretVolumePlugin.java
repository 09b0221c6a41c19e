package dev.kaptan.agent.volume;

import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/** The {@code secret} volume plugin: one file for each key. It is a tmpfs. */
final class SecretVolumePlugin extends AtomicWriterVolumePlugin {

    SecretVolumePlugin(PodDirectories directories) {
        super(directories);
    }

    @Override
    public String directory() {
        return "kubernetes.io~secret";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getSecret() != null;
    }

    @Override
    boolean isConfidential(Volume volume) {
        return true;
    }

    @Override
    List<VolumeFile> files(VolumeSetupContext setup) {
        var source = setup.volume().getSecret();
        return setup.sources()
                .secret(
                        new ConfigMapAndSecretProjector.KeySelection(
                                source.getSecretName(),
                                source.getItems(),
                                source.getOptional(),
                                mode(source.getDefaultMode())));
    }

    @Override
    public List<String> sourceVersions(ConfigMapAndSecretProjector sources, Volume volume) {
        return List.of(sources.secretVersion(volume.getSecret().getSecretName()));
    }
}
