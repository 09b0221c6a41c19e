package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.volume.PersistentVolumePlugin.BoundClaim;
import dev.kaptan.runtime.cgroup.RootCommands;

import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Handles {@code local} PersistentVolumes: a directory on this node, as used by the {@code
 * standard} StorageClass, or a block device.
 */
record LocalPersistentVolumePlugin(NodeMounts mounts, @Nullable RootCommands helper)
        implements PersistentVolumePlugin {

    @Override
    public boolean handles(PersistentVolumeSpec spec) {
        return spec.getLocal() != null;
    }

    @Override
    public boolean supportsBlockMode() {
        return true;
    }

    @Override
    public Path prepare(BoundClaim claimed) throws IOException {
        var path = mounts.toHostPath(Path.of(claimed.spec().getLocal().getPath()));
        HostPathTypeChecker.requireOnHost(path);
        if (!Files.exists(path)) {
            throw VolumeException.of(
                    "NewMounter initialization",
                    claimed.volume().getMetadata().getName(),
                    PodConfigException.of("path \"%s\" does not exist".formatted(path)));
        }
        if (claimed.isBlock()) {
            if (!HostPathTypeChecker.isBlockDevice(path)) {
                throw PodConfigException.of("path \"%s\" is not a block device".formatted(path));
            }
            return path;
        }
        var group = FsGroupOwnershipChanger.of(claimed.pod(), helper);
        if (group != null && !claimed.readOnly() && !mounts.isReadOnly(path)) {
            group.apply(path);
        }
        return path;
    }
}
