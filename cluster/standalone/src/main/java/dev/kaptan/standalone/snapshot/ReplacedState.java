package dev.kaptan.standalone.snapshot;

import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.snapshot.volumes.DisplacedVolumes;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.state.client.StoreBackup;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.AtomicDirectoryReplacer;
import dev.kaptan.state.restore.MemberDataDirectory;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The store and the volumes that a load or a restore replaces. The commit that replaces them turns
 * them into the snapshot {@code replaced-N}, by renames, and no later one deletes that (ADR 133).
 *
 * @param store null if no member's data is readable
 */
record ReplacedState(Path dataDirectory, @Nullable MvccStore store) {

    private static final Logger LOG = LoggerFactory.getLogger(ReplacedState.class);
    private static final String PREFIX = "replaced-";

    /** Reads the store of a stopped cluster. */
    static ReplacedState of(Path dataDirectory) {
        for (var name : DataDirectoryLayout.STORES) {
            var directory = dataDirectory.resolve(name);
            try {
                if (Files.exists(directory)) {
                    return new ReplacedState(
                            dataDirectory, new MemberDataDirectory(directory).read());
                }
            } catch (IOException | RuntimeException damaged) {
                // Recovery must not depend on the data that it replaces.
                LOG.debug("cannot read the store in {}", directory, damaged);
            }
        }
        return new ReplacedState(dataDirectory, null);
    }

    /** Returns whether a snapshot has the name of a replaced state. */
    static boolean isName(String name) {
        return name.matches(PREFIX + "\\d{1,9}");
    }

    /** Returns the store's revision, or 0 if it is unreadable. */
    long revision() {
        return store == null ? 0 : store.revision();
    }

    /**
     * Replaces the staged directories, and keeps this state.
     *
     * @param withVolumes whether all volumes are displaced
     * @return the name of the snapshot that has it; null if there was nothing to keep
     */
    @Nullable String replace(
            AtomicDirectoryReplacer replacer,
            List<String> staged,
            DisplacedVolumes volumes,
            boolean withVolumes)
            throws IOException {
        var layout = new DataDirectoryLayout(dataDirectory);
        if (!layout.hasStore() && volumes.byPath().isEmpty()) {
            replacer.commitAndDiscard(List.of(), staged);
            return null;
        }
        var snapshot = replacer.stage(VolumeData.REPLACED);
        var displaced = new TreeMap<>(volumes.byPath());
        if (store != null) {
            writeStore(store, snapshot);
        } else {
            DataDirectoryLayout.STORES.stream()
                    .filter(member -> Files.exists(dataDirectory.resolve(member)))
                    .forEach(member ->
                            displaced.put("damaged-" + member, dataDirectory.resolve(member)));
        }
        if (withVolumes) {
            VolumeData.markSaved(snapshot);
        }
        volumes.detach();
        var moves = new ArrayList<AtomicDirectoryReplacer.Move>();
        for (var each : displaced.entrySet()) {
            if (canRename(each.getValue().resolveSibling(""), snapshot)) {
                moves.add(move(each.getValue(), snapshot.resolve(each.getKey())));
            } else {
                new VolumeData(dataDirectory)
                        .copy(Map.of(each.getKey(), each.getValue()), snapshot);
            }
        }
        var name = nextName(layout);
        moves.add(move(snapshot, layout.snapshots().resolve(name)));
        DurableFiles.sync(snapshot);
        DurableFiles.sync(layout.snapshots());
        replacer.commitAndDiscard(moves, staged);
        return name;
    }

    private void writeStore(MvccStore readable, Path snapshot) throws IOException {
        StoreBackup.take(readable, snapshot.resolve(SnapshotFile.STATE));
        var files = new HashMap<Path, String>();
        files.put(
                snapshot.resolve(SnapshotManifest.FILE),
                new SnapshotWriter(dataDirectory).identity().toJson());
        var keys = new EncryptionKeyFile(new DataDirectoryLayout(dataDirectory).encryptionConfig());
        if (Files.exists(keys.path())) {
            files.put(snapshot.resolve(keys.path().getFileName()), keys.text());
        }
        DurableFiles.writeAll(files);
    }

    /**
     * A move that fails after the commit would keep the cluster from starting. Mounts decide it.
     */
    private static boolean canRename(Path from, Path to) throws IOException {
        var probe = Files.createDirectory(to.resolve(".probe"));
        var moved = from.resolve(probe.getFileName());
        try {
            Files.delete(Files.move(probe, moved, StandardCopyOption.ATOMIC_MOVE));
            return true;
        } catch (AtomicMoveNotSupportedException otherFileSystem) {
            Files.delete(probe);
            return false;
        }
    }

    private AtomicDirectoryReplacer.Move move(Path from, Path to) {
        return new AtomicDirectoryReplacer.Move(
                dataDirectory.relativize(from).toString(), dataDirectory.relativize(to).toString());
    }

    private static String nextName(DataDirectoryLayout layout) throws IOException {
        int last =
                DataDirectoryLayout.children(layout.snapshots()).stream()
                        .filter(ReplacedState::isName)
                        .mapToInt(name -> Integer.parseInt(name.substring(PREFIX.length())))
                        .max()
                        .orElse(0);
        return PREFIX + (last + 1);
    }
}
