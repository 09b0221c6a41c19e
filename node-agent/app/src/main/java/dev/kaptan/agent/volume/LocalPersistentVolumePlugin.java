package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;

import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code local}: a directory of this node, such as those of the class {@code standard}, or a block
 * device.
 */
final class LocalPersistentVolumePlugin implements PersistentVolumePlugin {

    @Override
    public boolean handles(PersistentVolumeSpec spec) {
        return spec.getLocal() != null;
    }

    @Override
    public boolean mayBeDevices() {
        return true;
    }

    @Override
    public Path prepare(BoundClaim claimed) throws IOException {
        var path = Path.of(claimed.spec().getLocal().getPath());
        if (!Files.exists(path)) {
            throw PodConfigException.of("path \"%s\" does not exist".formatted(path));
        }
        if (claimed.block()) {
            if (!HostPathTypeChecker.isBlockDevice(path)) {
                throw PodConfigException.of("path \"%s\" is not a block device".formatted(path));
            }
            return path;
        }
        var group = FsGroupOwnership.of(claimed.pod());
        if (group != null) {
            group.take(path);
        }
        return path;
    }
}
