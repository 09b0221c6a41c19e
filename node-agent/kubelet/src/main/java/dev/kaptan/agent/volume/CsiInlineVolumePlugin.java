package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.csi.CsiVolume;
import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The inline {@code csi} volume plugin: a driver creates the volume for one Pod, for example with
 * secrets from a vault.
 */
final class CsiInlineVolumePlugin implements VolumePlugin {
    private final CsiMounter volumes;

    CsiInlineVolumePlugin(CsiMounter volumes) {
        this.volumes = volumes;
    }

    @Override
    public String directory() {
        return "kubernetes.io~csi";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getCsi() != null;
    }

    @Override
    public void prepare(VolumeSetupContext setup) throws IOException {
        volumes.publish(
                CsiVolume.inline(setup.pod(), setup.volume()),
                FsGroupOwnershipChanger.of(setup.pod()));
    }

    @Override
    public void refresh(VolumeSetupContext setup) throws IOException {
        volumes.republish(CsiVolume.inline(setup.pod(), setup.volume()));
    }

    @Override
    public boolean needsRefresh() {
        return true;
    }

    @Override
    public Path path(Pod pod, Volume volume) {
        return volumes.path(PodAccessors.uid(pod), volume.getName());
    }

    @Override
    public boolean readOnly(Volume volume) {
        return Boolean.TRUE.equals(volume.getCsi().getReadOnly());
    }
}
