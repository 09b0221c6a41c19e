package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.VolumeOwnership;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/** The {@code fsGroup} of a Pod, which takes whole volumes by the Pod's policy. */
record FsGroupOwnership(FsGroup files, @Nullable String changePolicy) implements VolumeOwnership {

    /** Null for a Pod without one. */
    static @Nullable FsGroupOwnership of(Pod pod) {
        var group = FsGroup.of(pod);
        return group == null
                ? null
                : new FsGroupOwnership(group, pod.getSpec().getSecurityContext().getFsGroupChangePolicy());
    }

    @Override
    public int group() {
        return files.gid();
    }

    @Override
    public void take(Path volume) throws IOException {
        if (!"OnRootMismatch".equals(changePolicy) || !files.mayWrite(volume)) {
            files.letWriteAll(volume);
        }
    }
}
