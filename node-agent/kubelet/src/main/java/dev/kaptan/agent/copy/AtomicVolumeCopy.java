package dev.kaptan.agent.copy;

import dev.kaptan.agent.copy.DirectoryCopier.AbortCheck;
import dev.kaptan.agent.copy.VolumeCopier.DirectoryRef;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.linux.NativeFileDescriptor;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Copies a directory of a node as it is at one moment. The Pods that use it are paused only while
 * the files that have changed recently are copied (ADR 133).
 */
public record AtomicVolumeCopy(PodDirectories pods, ContainerPauser pauser) {

    /** Fills the target's staging directory, and syncs it. */
    void stage(DirectoryRef source, DirectoryRef target, AbortCheck abortCheck) throws IOException {
        var from = source.store().path(source.name());
        for (int attempt = 0; attempt < ContainerPauser.ATTEMPTS; attempt++) {
            var staged = target.store().beginStaging(target.name());
            var copier = new DirectoryCopier(staged, abortCheck);
            if (capture(from, copier)) {
                copier.finish();
                try (var done = NativeFileDescriptor.read(staged)) {
                    done.sync();
                }
                return;
            }
        }
        throw new IOException(
                "the containers that use the volume keep changing, or cannot be paused");
    }

    /** Returns false if a container may have written during the copy. */
    private boolean capture(Path from, DirectoryCopier copier) throws IOException {
        ContainerPauser.Users users =
                () -> pods.claimingPods(each -> each.endsWith(from.getFileName()));
        if (users.podUids().isEmpty()) {
            copier.capture(from);
            return users.podUids().isEmpty();
        }
        if (pauser.isAnyRunning(users)) {
            new Precopy().run(precopy -> copier.precopy(from, precopy));
        }
        try (var pause = pauser.pause(users)) {
            if (!pause.isComplete()) {
                return false;
            }
            copier.capture(from);
            return pause.isUnbroken();
        }
    }
}
