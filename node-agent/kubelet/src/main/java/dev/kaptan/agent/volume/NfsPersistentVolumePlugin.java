package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.runtime.host.HostMounts;

import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Handles {@code nfs} PersistentVolumes, with their mount options. */
record NfsPersistentVolumePlugin(PodDirectories directories) implements PersistentVolumePlugin {
    private static final String DIRECTORY = "kubernetes.io~nfs-claim";

    @Override
    public boolean handles(PersistentVolumeSpec spec) {
        return spec.getNfs() != null;
    }

    @Override
    public Path prepare(BoundClaim claimed) throws IOException {
        var place =
                directories.volume(
                        PodAccessors.uid(claimed.pod()),
                        DIRECTORY,
                        claimed.volume().getMetadata().getName());
        var options =
                Objects.requireNonNullElse(claimed.spec().getMountOptions(), List.<String>of());
        NfsMount.of(claimed.spec().getNfs(), options).mount(place);
        return place;
    }

    @Override
    public boolean manages(Path place) {
        return place.resolveSibling("").endsWith(DIRECTORY);
    }

    @Override
    public boolean isReady(Path place) throws IOException {
        return HostMounts.isMountPoint(place);
    }
}
