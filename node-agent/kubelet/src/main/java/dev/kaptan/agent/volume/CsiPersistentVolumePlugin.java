package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.csi.CsiVolume;
import dev.kaptan.agent.stats.VolumeStats;

import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Handles {@code csi} PersistentVolumes: a driver stages the volume on the node and publishes it
 * for each Pod.
 */
record CsiPersistentVolumePlugin(CsiMounter volumes) implements PersistentVolumePlugin {

    @Override
    public boolean handles(PersistentVolumeSpec spec) {
        return spec.getCsi() != null;
    }

    @Override
    public boolean supportsBlockMode() {
        return true;
    }

    @Override
    public Path prepare(BoundClaim claimed) throws IOException {
        var volume = volume(claimed);
        volumes.publish(
                volume, claimed.isBlock() ? null : FsGroupOwnershipChanger.of(claimed.pod()));
        volumes.expand(volume, claimed.volume(), claimed.claim());
        return volumes.path(claimed.pod().getMetadata().getUid(), volume.name());
    }

    private static CsiVolume volume(BoundClaim claimed) {
        return CsiVolume.of(claimed.pod(), claimed.volume(), claimed.readOnly());
    }

    @Override
    public boolean manages(Path place) {
        return volumes.manages(place);
    }

    @Override
    public boolean isReady(Path place) throws IOException {
        return volumes.isReady(place);
    }

    @Override
    public @Nullable VolumeStats stats(Path place) throws IOException {
        return volumes.stats(place);
    }

    @Override
    public boolean needsRefresh() {
        return true;
    }

    @Override
    public void refresh(BoundClaim claimed) throws IOException {
        var volume = volume(claimed);
        volumes.republish(volume);
        volumes.expand(volume, claimed.volume(), claimed.claim());
    }
}
