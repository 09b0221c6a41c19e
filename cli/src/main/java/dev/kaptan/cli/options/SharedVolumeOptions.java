package dev.kaptan.cli.options;

import dev.kaptan.standalone.snapshot.SavedCluster;

import picocli.CommandLine.Option;

/** The user's consent that a copy of a cluster writes into volumes of the original. */
public final class SharedVolumeOptions {

    @Option(
            names = SavedCluster.SHARE_FLAG,
            description =
                    "Let the copy use the original's hostPath, NFS and CSI volumes, which are not"
                            + " copied")
    private boolean agreed;

    public boolean isAgreed() {
        return agreed;
    }
}
