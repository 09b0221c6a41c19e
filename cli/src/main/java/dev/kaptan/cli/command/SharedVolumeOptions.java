package dev.kaptan.cli.command;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.snapshot.SavedCluster;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/** The user's consent that a copy of a cluster writes into volumes of the original. */
final class SharedVolumeOptions {

    static final String FLAG = "--share-volumes";

    @Option(
            names = FLAG,
            description =
                    "Let the copy use the original's hostPath, NFS and CSI volumes, which are not"
                            + " copied")
    private boolean agreed;

    /**
     * @throws UserException if a cluster in the directory would share a volume
     */
    void check(SavedCluster saved, Path dataDirectory) throws IOException {
        var shared = agreed ? null : saved.externalVolumes(dataDirectory);
        if (shared != null && !shared.isEmpty()) {
            throw new UserException(
                    "the copy would write into volumes of the original cluster, because only standard and emptyDir volumes are copied: %s. Add %s to accept that"
                            .formatted(shared, FLAG));
        }
    }
}
