package dev.kaptan.agent.volume;

import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/** The {@code downwardAPI} volume plugin: one file for each selected Pod field. */
final class DownwardApiVolumePlugin extends AtomicWriterVolumePlugin {
    private final DownwardApiProjector fields;

    DownwardApiVolumePlugin(PodDirectories directories, DownwardApiProjector fields) {
        super(directories);
        this.fields = fields;
    }

    @Override
    public String directory() {
        return "kubernetes.io~downward-api";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getDownwardAPI() != null;
    }

    @Override
    List<VolumeFile> files(VolumeSetupContext setup) {
        var source = setup.volume().getDownwardAPI();
        return fields.of(setup, source.getItems(), mode(source.getDefaultMode()));
    }
}
