package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedStateMachine;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the log from the files of a stopped member.
 *
 * <p>This applies every complete entry, even one that this member never saw committed, because the
 * other members may have acknowledged it (Raft section 5.3). A normal startup cannot do so without
 * a quorum, because the others may have overwritten the end of the log.
 */
public final class OfflineLogReader {

    private OfflineLogReader() {}

    /**
     * Restores a state machine from the newest snapshot and applies every later entry. As at
     * startup, the files are verified and a partially written entry is truncated.
     *
     * @param directory the member's data directory, holding one cluster's data
     * @throws IOException if the directory is in use, holds no such data or has a corrupt file
     */
    public static void replay(Path directory, ReplicatedStateMachine<?> stateMachine)
            throws IOException {
        var group = group(directory);
        var rosterStateMachine = new RosterStateMachine<>(stateMachine);
        try (var _ = new DataDirectoryLock(directory);
                var metadataBackup = new RaftMetadataBackup(group)) {
            var current = group.resolve("current");
            var log = LogSegmentVerifier.of(current);
            var covered = SnapshotDirectory.restore(group.resolve("sm"), rosterStateMachine, log);
            long index = covered == null ? -1 : covered.getIndex();
            log.verify(index, metadataBackup.applied());
            // List the log files again, because verification may have deleted some.
            LogSegmentVerifier.of(current).replay(index, entry -> apply(entry, rosterStateMachine));
        }
    }

    private static void apply(byte[] logged, RosterStateMachine<?> stateMachine)
            throws IOException {
        var entry = LogEntryProto.parseFrom(logged);
        if (entry.hasStateMachineLogEntry()) {
            stateMachine.apply(entry.getStateMachineLogEntry().getLogData().toByteArray());
        }
    }

    private static Path group(Path directory) throws IOException {
        var groups = ClusterIdentity.groupsIn(directory);
        if (groups.size() != 1) {
            throw new IOException(
                    directory
                            + (groups.isEmpty()
                                    ? " holds no member of a store"
                                    : " holds members of several clusters: " + groups));
        }
        return groups.getFirst();
    }
}
