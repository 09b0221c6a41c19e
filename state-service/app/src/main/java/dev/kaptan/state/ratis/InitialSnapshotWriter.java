package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.Fsync;
import dev.kaptan.state.log.ReplicatedStateMachine.FrozenState;

import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes the snapshot from which a restored member starts. There is no log and no Raft
 * configuration yet, so the member's settings define the membership.
 *
 * <p>Layout (Ratis' RaftStorageDirectory): {@code GROUP/current/raft-meta} with term and vote, and
 * {@code GROUP/sm/snapshot.TERM_INDEX} with its MD5. Without raft-meta, Ratis would clear the
 * directory.
 */
public final class InitialSnapshotWriter {

    private static final long TERM = 1;
    private static final long INDEX = 1;

    private InitialSnapshotWriter() {}

    /** Writes and syncs the snapshot. The directory must not hold a log of this cluster yet. */
    public static void write(Path directory, String clusterToken, FrozenState state)
            throws IOException {
        var group =
                directory.resolve(new ClusterIdentity(clusterToken).group().getUuid().toString());
        var current = Files.createDirectories(group.resolve("current"));
        var host = Files.createDirectories(group.resolve("sm"));
        var name = SimpleStateMachineStorage.getSnapshotFileName(TERM, INDEX);
        SnapshotDirectory.writeFile(host.resolve(name), TermIndex.valueOf(TERM, INDEX), state);
        var meta = current.resolve("raft-meta");
        Files.writeString(meta, "term=%d%nvotedFor=%n".formatted(TERM));
        ClusterTokenFile.write(directory, clusterToken);
        for (var path : new Path[] {meta, current, group, directory}) {
            Fsync.sync(path);
        }
    }
}
