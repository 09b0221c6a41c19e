package dev.kaptan.state.restore;

import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;
import dev.kaptan.state.ratis.InitialSnapshotWriter;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What every member of a new cluster starts from.
 *
 * @param clusterToken of the new cluster; another one than the old cluster's, so that members of
 *     that cannot join
 */
public record RestoredMember(MvccStore store, String clusterToken) {

    /** As the guides of Kubernetes recommend for {@code etcdutl snapshot restore}. */
    public static final long USUAL_LEAP = 1_000_000_000;

    /**
     * Prepares a backup for a new cluster.
     *
     * @param leap how far the revision jumps ahead. Choose more than the old cluster can have
     *     written after the backup, so that no resourceVersion is used twice. Everything before is
     *     compacted, so that old watches end and list again.
     */
    public static RestoredMember of(MvccStore backup, long leap, String clusterToken) {
        return new RestoredMember(backup.leapt(leap), clusterToken);
    }

    /**
     * Writes the data directory of a member and syncs it. All members get the same content; their
     * settings make them different.
     */
    public void write(Path directory) throws IOException {
        InitialSnapshotWriter.write(directory, clusterToken, StoreSnapshot.of(store)::writeTo);
    }
}
