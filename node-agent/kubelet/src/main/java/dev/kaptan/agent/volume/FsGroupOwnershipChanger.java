package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.VolumeOwnershipChanger;
import dev.kaptan.runtime.cgroup.RootCommands;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Applies a Pod's {@code fsGroup} to whole volumes according to its {@code fsGroupChangePolicy}.
 */
record FsGroupOwnershipChanger(
        FsGroupPermissions fsGroup, @Nullable String changePolicy, @Nullable RootCommands helper)
        implements VolumeOwnershipChanger {

    /** Returns the changer for a Pod, or null if the Pod has no {@code fsGroup}. */
    static @Nullable FsGroupOwnershipChanger of(Pod pod) {
        return of(pod, null);
    }

    /**
     * @param helper acts for an agent without root; null if it needs none
     */
    static @Nullable FsGroupOwnershipChanger of(Pod pod, @Nullable RootCommands helper) {
        var group = FsGroupPermissions.of(pod);
        return group == null
                ? null
                : new FsGroupOwnershipChanger(
                        group, pod.getSpec().getSecurityContext().getFsGroupChangePolicy(), helper);
    }

    @Override
    public int group() {
        return fsGroup.gid();
    }

    @Override
    public void apply(Path volume) throws IOException {
        if (!"OnRootMismatch".equals(changePolicy) || !fsGroup.hasWriteAccess(volume)) {
            fsGroup.grantWriteRecursively(volume, helper);
        }
    }
}
