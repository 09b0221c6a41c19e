package dev.kaptan.agent.volume;

import dev.kaptan.agent.volume.PersistentVolumePlugin.BoundClaim;

import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;

import java.io.IOException;
import java.nio.file.Path;

/** Handles {@code hostPath} PersistentVolumes. */
record HostPathPersistentVolumePlugin(NodeMounts mounts) implements PersistentVolumePlugin {

    @Override
    public boolean handles(PersistentVolumeSpec spec) {
        return spec.getHostPath() != null;
    }

    @Override
    public Path prepare(BoundClaim claimed) throws IOException {
        var source = claimed.spec().getHostPath();
        var path = mounts.toHostPath(Path.of(source.getPath()));
        HostPathTypeChecker.requireOnHost(path);
        return HostPathTypeChecker.prepare(path, source.getType(), claimed.remount());
    }
}
