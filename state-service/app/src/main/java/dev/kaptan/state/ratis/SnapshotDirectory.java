package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.Fsync;
import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.state.log.ReplicatedStateMachine.FrozenState;

import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Writes and restores a member's snapshot files. A file is valid once it is complete, synced and
 * has its final name.
 */
final class SnapshotDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDirectory.class);
    private static final String TEMP_SUFFIX = ".tmp";
    private static final String DAMAGED_SUFFIX = ".damaged";

    private final SimpleStateMachineStorage storage;

    SnapshotDirectory(SimpleStateMachineStorage storage) {
        this.storage = storage;
    }

    private record SnapshotCandidate(Path file, TermIndex covered) {}

    /** Writes a snapshot while the member keeps running, and returns its size in bytes. */
    long write(FrozenState frozen, TermIndex covered) throws IOException {
        var file = storage.getSnapshotFile(covered.getTerm(), covered.getIndex()).toPath();
        var hash = writeFile(file, covered, frozen);
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, hash), covered));
        return Files.size(file);
    }

    /** Writes and syncs a snapshot and its MD5. Leaves no files behind on failure. */
    static MD5Hash writeFile(Path file, TermIndex covered, FrozenState frozen) throws IOException {
        var unfinished = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
        MD5Hash hash;
        try {
            hash = SnapshotFile.write(unfinished, covered, frozen);
            MD5FileUtil.saveMD5File(file.toFile(), hash);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException | Error e) {
            Files.deleteIfExists(unfinished);
            throw e;
        }
        Fsync.sync(file.toAbsolutePath().resolveSibling("."));
        return hash;
    }

    /**
     * Restores the state machine from the newest snapshot. Returns the term and index of the last
     * entry in it, or null if there is no snapshot. If that snapshot is corrupt, falls back to an
     * older one, provided the log has every later entry.
     *
     * @param log the available log files, or null to accept only the newest snapshot
     */
    static @Nullable TermIndex restore(
            Path directory,
            ReplicatedStateMachine<?> stateMachine,
            @Nullable LogSegmentVerifier log)
            throws IOException {
        var candidates = candidates(directory);
        for (var candidate : candidates) {
            try {
                var hash = SnapshotFile.read(candidate.file(), candidate.covered(), stateMachine);
                quarantine(candidates.subList(0, candidates.indexOf(candidate)));
                repairDigests(candidate, hash, candidates);
                return candidate.covered();
            } catch (IOException damaged) {
                boolean last = candidate == candidates.getLast();
                var next = last ? null : candidates.get(candidates.indexOf(candidate) + 1);
                if (log == null || next == null || !log.coversFrom(next.covered().getIndex() + 1)) {
                    throw damaged;
                }
                LOG.warn(
                        "{}; starting from {}, since the log has every later entry",
                        damaged.getMessage(),
                        next.file().getFileName());
            }
        }
        return null;
    }

    /** Returns the snapshot files, newest first. */
    private static List<SnapshotCandidate> candidates(Path directory) throws IOException {
        var candidates = new ArrayList<SnapshotCandidate>();
        if (!Files.isDirectory(directory)) {
            return candidates;
        }
        try (var files = Files.newDirectoryStream(directory, "snapshot.*")) {
            for (var file : files) {
                var name = String.valueOf(file.getFileName());
                if (SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(name).matches()) {
                    candidates.add(
                            new SnapshotCandidate(
                                    file,
                                    SimpleStateMachineStorage.getTermIndexFromSnapshotFile(
                                            file.toFile())));
                } else if (name.endsWith(TEMP_SUFFIX)) {
                    Files.delete(file);
                }
            }
        }
        candidates.sort(
                Comparator.comparingLong((SnapshotCandidate each) -> each.covered().getIndex())
                        .reversed());
        return candidates;
    }

    private static void quarantine(List<SnapshotCandidate> damaged) throws IOException {
        for (var each : damaged) {
            var aside = each.file().resolveSibling(each.file().getFileName() + DAMAGED_SUFFIX);
            Files.move(each.file(), aside, StandardCopyOption.REPLACE_EXISTING);
            Files.deleteIfExists(digestOf(each.file()));
        }
    }

    /**
     * Corrects the restored snapshot's MD5 file and deletes unreadable MD5 files of other
     * snapshots. One unreadable MD5 file would make Ratis ignore all snapshots.
     */
    private static void repairDigests(
            SnapshotCandidate used, MD5Hash hash, List<SnapshotCandidate> all) throws IOException {
        for (var each : all) {
            var stored = Files.exists(each.file()) ? storedDigest(each.file()) : null;
            if (each == used && !hash.equals(stored)) {
                MD5FileUtil.saveMD5File(used.file().toFile(), hash);
            } else if (stored == null) {
                Files.deleteIfExists(digestOf(each.file()));
            }
        }
    }

    private static @Nullable MD5Hash storedDigest(Path file) {
        try {
            return MD5FileUtil.readStoredMd5ForFile(file.toFile());
        } catch (IOException unreadable) {
            LOG.warn("{} is damaged and will be regenerated", digestOf(file));
            return null;
        }
    }

    private static Path digestOf(Path file) {
        return MD5FileUtil.getDigestFileForFile(file.toFile()).toPath();
    }
}
