package dev.kaptan.agent.copy;

import dev.kaptan.agent.copy.DirectoryCopier.AbortCheck;
import dev.kaptan.agent.copy.VolumeCopier.DirectoryRef;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.linux.NativeFileDescriptor;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Copies a directory of a node as it is at one moment. The Pods that use it are paused only while
 * the files that have changed recently are copied (ADR 133).
 */
public record AtomicVolumeCopy(PodDirectories pods, ContainerPauser pauser) {

    private static final Logger LOG = LoggerFactory.getLogger(AtomicVolumeCopy.class);

    /** Fills the target's staging directory, and syncs it. */
    void stage(DirectoryRef source, DirectoryRef target, AbortCheck abortCheck) throws IOException {
        var from = source.store().path(source.name());
        for (int attempt = 0; attempt < ContainerPauser.ATTEMPTS; attempt++) {
            var staged = target.store().beginStaging(target.name());
            if (copy(from, staged, target.store().scratch(target.name()), abortCheck)) {
                target.store().discardScratch(target.name());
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
    private boolean copy(Path from, Path to, Path scratch, AbortCheck abortCheck)
            throws IOException {
        ContainerPauser.Users users =
                () -> pods.claimingPods(each -> each.endsWith(from.getFileName()));
        if (users.podUids().isEmpty()) {
            DirectoryCopier.copyWithoutSync(from, to, Precopy.none(), abortCheck);
            return users.podUids().isEmpty();
        }
        var precopy =
                pauser.isAnyRunning(users) ? precopy(from, scratch, abortCheck) : Precopy.none();
        try (var pause = pauser.pause(users)) {
            if (!pause.isComplete()) {
                return false;
            }
            DirectoryCopier.copyWithoutSync(from, to, precopy, abortCheck);
            return pause.isUnbroken();
        }
    }

    private static Precopy precopy(Path from, Path into, AbortCheck abortCheck) throws IOException {
        var precopy = Precopy.begin(from);
        try {
            DirectoryCopier.precopy(from, into, precopy, abortCheck);
        } catch (IOException e) {
            abortCheck.check();
            LOG.debug("The volume changes too fast to be copied early", e);
        }
        return precopy;
    }
}
