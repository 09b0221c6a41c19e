package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The {@code nfs} volume plugin: an NFS export, mounted separately for each Pod. */
final class NfsVolumePlugin implements VolumePlugin {
    private final PodDirectories directories;

    NfsVolumePlugin(PodDirectories directories) {
        this.directories = directories;
    }

    @Override
    public String directory() {
        return "kubernetes.io~nfs";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getNfs() != null;
    }

    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        NfsMount.of(setup.volume().getNfs(), List.of()).mount(path(setup.pod(), setup.volume()));
    }

    @Override
    public Path path(Pod pod, Volume volume) {
        return directories.volume(PodAccessors.uid(pod), directory(), volume.getName());
    }

    @Override
    public boolean readOnly(Volume volume) {
        return Boolean.TRUE.equals(volume.getNfs().getReadOnly());
    }
}
