package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedStateMachine;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the files of a stopped member: all acknowledged entries that have reached it.
 *
 * <p>A member that starts without a majority cannot trust the end of its log, because the others
 * may have replaced it. If the others are gone for good, every complete entry counts, even one
 * whose commit this member did not learn of (Raft section 5.3).
 */
public final class OfflineLogReader {

    private OfflineLogReader() {}

    /**
     * Brings a machine to the newest snapshot and through every entry behind it. The files are
     * examined, and an entry that was half written is cut off, as at a start.
     *
     * @param directory the member's, with one cluster's data
     * @throws IOException if it is in use, holds no such data, or is damaged: names the file
     */
    public static void replay(Path directory, ReplicatedStateMachine<?> machine) throws IOException {
        var group = group(directory);
        var whole = new RosterStateMachine<>(machine);
        try (var _ = new DataDirectoryLock(directory);
                var metadataBackup = new RaftMetadataBackup(group)) {
            var current = group.resolve("current");
            var log = LogSegmentVerifier.of(current);
            var covered = SnapshotDirectory.restore(group.resolve("sm"), whole, log);
            long index = covered == null ? -1 : covered.getIndex();
            log.examine(index, metadataBackup.applied());
            // Anew: what a purge had left was removed.
            LogSegmentVerifier.of(current).replay(index, entry -> apply(entry, whole));
        }
    }

    private static void apply(byte[] logged, RosterStateMachine<?> machine) throws IOException {
        var entry = LogEntryProto.parseFrom(logged);
        if (entry.hasStateMachineLogEntry()) {
            machine.apply(entry.getStateMachineLogEntry().getLogData().toByteArray());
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
