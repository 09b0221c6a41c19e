package dev.kaptan.state.restore;

import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.state.ratis.InitialSnapshotWriter;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The initial state of every member of a restored cluster.
 *
 * @param clusterToken the new cluster's token; it differs from the old one so that old members
 *     cannot join
 */
public record RestoredClusterState(MvccStore store, String clusterToken) {

    /**
     * The revision bump that the Kubernetes docs recommend for {@code etcdutl snapshot restore}.
     */
    public static final long DEFAULT_REVISION_BUMP = 1_000_000_000;

    /**
     * Creates the state of a new cluster from a backup. All earlier revisions are compacted, so old
     * watches end and their clients relist.
     *
     * @param revisionBump the amount added to the revision. It must exceed the number of writes
     *     since the backup, so that no resourceVersion is reused.
     */
    public static RestoredClusterState of(
            MvccStore backup, long revisionBump, String clusterToken) {
        return new RestoredClusterState(backup.withRevisionBump(revisionBump), clusterToken);
    }

    /**
     * Writes and syncs a member's data directory. All members get the same content and differ only
     * in their settings.
     */
    public void write(Path directory) throws IOException {
        InitialSnapshotWriter.write(directory, clusterToken, StoreSnapshot.of(store)::writeTo);
    }
}
