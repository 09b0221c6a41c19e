package dev.kaptan.standalone.admin;

import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.datadir.UserKubeconfig;
import dev.kaptan.standalone.run.LocalStoreMemberRemover;
import dev.kaptan.standalone.snapshot.BackupArchive;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterStopper;
import dev.kaptan.standalone.supervisor.install.CacheTrainer;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;

/** Stops a cluster and removes its containers, network rules and files, and nothing else. */
public final class ClusterRemover {
    private static final Duration LEAVE_TIMEOUT = Duration.ofMinutes(1);

    private ClusterRemover() {}

    /** See {@link ClusterPlace#remove} for {@code force}. */
    public static void remove(ClusterHandle cluster, boolean force)
            throws IOException, InterruptedException {
        new CacheTrainer(cluster.installation()).stopBackground();
        var dataDirectory = cluster.directory();
        if (!force) {
            // Remove the local store member before stopping it, because the quorum may need its
            // vote.
            new LocalStoreMemberRemover(dataDirectory, LEAVE_TIMEOUT).leave();
        }
        cluster.bootService().uninstall();
        new ClusterStopper(cluster).stop(System.out::println);
        if (!DataDirectoryMarker.claimExisting(dataDirectory)) {
            System.out.println("There is no cluster in " + dataDirectory + ".");
            return;
        }
        try (var held = DataDirectory.open(dataDirectory)) {
            ClusterPlace.of(cluster).remove(force);
            removeFromUserKubeconfig(cluster);
            BackupArchive.discardAbandoned(dataDirectory);
            SafeTreeRemover.remove(dataDirectory, "snapshots"); // their volumes may be very deep
            var kept = new DataDirectoryLayout(dataDirectory).delete(FileTrees::delete);
            System.out.println(
                    kept.isEmpty()
                            ? "Removed everything in %s.".formatted(dataDirectory)
                            : "Removed the cluster in %s. Kept your own files: %s"
                                    .formatted(dataDirectory, String.join(" ", kept)));
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "no permission to delete " + e.getFile() + ": run this as root", e);
        }
    }

    /** Removes the cluster from the user's kubeconfig; a failure does not stop the reset. */
    private static void removeFromUserKubeconfig(ClusterHandle cluster) {
        var kubeconfig = UserKubeconfig.current();
        try {
            if (kubeconfig.remove(cluster.layout())) {
                System.out.println("Removed the cluster from " + kubeconfig.file() + ".");
            }
        } catch (IOException | IllegalArgumentException e) {
            CommandErrors.print(e);
        }
    }
}
