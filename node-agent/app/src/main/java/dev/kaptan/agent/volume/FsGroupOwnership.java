package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.VolumeOwnership;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Applies a Pod's {@code fsGroup} to whole volumes according to its {@code fsGroupChangePolicy}.
 */
record FsGroupOwnership(FsGroup fsGroup, @Nullable String changePolicy) implements VolumeOwnership {

    /** Returns null for a Pod without an {@code fsGroup}. */
    static @Nullable FsGroupOwnership of(Pod pod) {
        var group = FsGroup.of(pod);
        return group == null
                ? null
                : new FsGroupOwnership(
                        group, pod.getSpec().getSecurityContext().getFsGroupChangePolicy());
    }

    @Override
    public int group() {
        return fsGroup.gid();
    }

    @Override
    public void apply(Path volume) throws IOException {
        if (!"OnRootMismatch".equals(changePolicy) || !fsGroup.hasWriteAccess(volume)) {
            fsGroup.grantWriteRecursively(volume);
        }
    }
}
