package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.VolumeOwnershipChanger;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Applies a Pod's {@code fsGroup} to whole volumes according to its {@code fsGroupChangePolicy}.
 */
record FsGroupOwnershipChanger(FsGroupPermissions fsGroup, @Nullable String changePolicy)
        implements VolumeOwnershipChanger {

    /** Returns the changer for a Pod, or null if the Pod has no {@code fsGroup}. */
    static @Nullable FsGroupOwnershipChanger of(Pod pod) {
        var group = FsGroupPermissions.of(pod);
        return group == null
                ? null
                : new FsGroupOwnershipChanger(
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
