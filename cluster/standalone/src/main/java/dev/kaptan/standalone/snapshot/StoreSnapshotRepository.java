package dev.kaptan.standalone.snapshot;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.text.TextTable;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.snapshot.volumes.DisplacedVolumes;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.BackupEncryptionKeys;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.HeapLimitCalculator;
import dev.kaptan.standalone.supervisor.install.Installation;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.restore.RestoredClusterState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Named snapshots of a cluster's store and volumes, kept in {@code snapshots} in the data
 * directory. Each snapshot includes its encryption keys, so that it can still be loaded after a key
 * rotation.
 */
public record StoreSnapshotRepository(Path dataDirectory) {

    private static final String NAME = "[A-Za-z0-9][-A-Za-z0-9_.]{0,62}";
    private static final String STATE = "state";
    private static final String KEYS = "encryption.yaml";

    /** Added to the store's last known revision, to cover writes made before the store stopped. */
    private static final long REVISION_MARGIN = 1_000_000;

    /** Snapshots up to this size are loaded without checking the heap size. */
    private static final long ALWAYS_FITS_BYTES = 76L << 20;

    private Path root() {
        return new DataDirectoryLayout(dataDirectory).snapshots();
    }

    private Path directory(String name) {
        if (!name.matches(NAME)) {
            throw new UserException(
                    "'%s' is not a valid snapshot name: use letters, digits, '-', '_' and '.'"
                            .formatted(name));
        }
        var place = root().resolve(name);
        // A crash between the two renames of a save leaves only the previous snapshot.
        return Files.notExists(place) && Files.exists(replaced(name)) ? replaced(name) : place;
    }

    private Path replaced(String name) {
        return root().resolve("." + name + ".old");
    }

    private Path unfinished(String name) {
        return root().resolve("." + name + ".new");
    }

    private void remove(Path snapshot) throws IOException {
        VolumeData.remove(snapshot);
    }

    private EncryptionKeyFile keys() {
        return new EncryptionKeyFile(new DataDirectoryLayout(dataDirectory).pki().resolve(KEYS));
    }

    /**
     * Saves a snapshot, replacing any of that name.
     *
     * @param store the running store; null if the cluster is stopped
     * @param warnings as for {@link SnapshotWriter#write}
     */
    public String save(
            String name,
            @Nullable StoreClient store,
            boolean withVolumes,
            Consumer<String> warnings)
            throws IOException {
        if (ReplacedState.isName(name)) {
            throw new UserException(
                    "names like %s are reserved for the states that a load replaces"
                            .formatted(name));
        }
        var previous = directory(name);
        var unfinished = unfinished(name);
        remove(unfinished);
        try {
            DurableFiles.createDirectories(unfinished);
            var summary =
                    new SnapshotWriter(dataDirectory)
                            .write(unfinished, store, withVolumes, warnings);
            if (!VolumeData.isEmpty(unfinished)) {
                VolumeData.sync(unfinished);
            }
            // Copy the encryption keys after the backup, so that they include any key added
            // meanwhile.
            if (Files.exists(keys().path())) {
                DurableFiles.write(unfinished.resolve(KEYS), keysFor(summary.store()));
            }
            if (Files.exists(previous) && !previous.equals(replaced(name))) {
                remove(replaced(name));
                DurableFiles.rename(previous, replaced(name));
            }
            DurableFiles.rename(unfinished, root().resolve(name));
            remove(replaced(name));
            return "Saved %s: %d keys, %d KiB%s."
                    .formatted(
                            name,
                            summary.keys(),
                            summary.bytes() / 1024,
                            describeVolumes(directory(name)));
        } finally {
            remove(unfinished);
        }
    }

    /** An older copy of the keys would make a snapshot that a later rotation leaves unreadable. */
    private String keysFor(MvccStore saved) throws IOException {
        var text = keys().text();
        var missing = BackupEncryptionKeys.of(saved.view());
        missing.removeAll(EncryptionConfigEditor.keyNamesIn(text));
        if (!missing.isEmpty()) {
            throw new UserException(
                    "%s lacks the key %s, which stored objects use: restore its newest copy, or delete them if their key is lost"
                            .formatted(keys().path(), String.join(", ", missing)));
        }
        return text;
    }

    private static int countVolumes(Path snapshot) throws IOException {
        return VolumeData.count(snapshot) + DisplacedVolumes.countSetAside(snapshot);
    }

    private static String describeVolumes(Path snapshot) throws IOException {
        int count = countVolumes(snapshot);
        return count == 0 ? "" : ", and " + count + (count == 1 ? " volume" : " volumes");
    }

    /**
     * Returns the backup file of a snapshot.
     *
     * @throws UserException if there is no snapshot of that name
     */
    private Path state(String name) throws IOException {
        var state = directory(name).resolve(STATE);
        if (!Files.exists(state)) {
            var names = names();
            throw new UserException(
                    "there is no snapshot %s; there %s"
                            .formatted(
                                    name,
                                    names.isEmpty()
                                            ? "are none"
                                            : "is " + String.join(", ", names)));
        }
        return state;
    }

    /**
     * Checks that a snapshot can be loaded, so that the cluster is not stopped needlessly.
     *
     * @throws IOException if the snapshot is corrupt
     * @throws UserException if it does not exist, or the process has too little memory for it
     */
    public void verify(String name) throws IOException {
        var state = state(name);
        long size = Files.size(state);
        if (size > ALWAYS_FITS_BYTES
                && HeapLimitCalculator.neededFor(size) > Runtime.getRuntime().maxMemory()) {
            throw new UserException(
                    ("%s is too large for this cluster's memory: run kaptan down, load it, and"
                                    + " run kaptan up, which allocates more")
                            .formatted(name));
        }
        new BackupFile(state).verify();
        var saved = SavedCluster.readManifest(state.resolveSibling(SnapshotManifest.FILE));
        if (saved != null && saved.nodes() > new SnapshotWriter(dataDirectory).describe().nodes()) {
            throw new UserException(
                    "%s has %d nodes, more than are running: run kaptan down, load it, and run kaptan up"
                            .formatted(name, saved.nodes()));
        }
    }

    private SavedCluster read(String name) throws IOException {
        var state = state(name);
        var saved = SavedCluster.read(state);
        var network = saved.services();
        var now = ServiceCidrAllocator.of(dataDirectory).saved();
        if (origin(saved) == null
                && network != null
                && now != null
                && !network.clusterIpRanges().equals(now.clusterIpRanges())) {
            throw new UserException(
                    "%s was saved with a different Service CIDR: run kaptan restore %s --force"
                            .formatted(name, state));
        }
        return saved;
    }

    /** Returns the identity of a snapshot from another data directory, and otherwise null. */
    private @Nullable SnapshotManifest origin(SavedCluster saved) {
        var manifest = saved.manifest();
        return manifest == null || manifest.isOf(dataDirectory.toAbsolutePath()) ? null : manifest;
    }

    /**
     * Replaces the store and the volumes with a snapshot; all services must be stopped. The
     * previous store may be damaged or lost.
     *
     * @param revision the previous store's revision, or 0 if it is unknown; the new store continues
     *     above it, so that no resourceVersion is reused
     * @param discard whether to delete the previous state, instead of keeping it as a snapshot
     */
    public String load(String name, long revision, boolean discard) throws IOException {
        new VolumeData(dataDirectory).replacer().finish();
        var saved = read(name);
        var snapshot = saved.store();
        var restorer = new SnapshotRestorer(dataDirectory);
        if (saved.manifest() != null) {
            restorer.requireSameNodes(saved.manifest());
            restorer.addMissingNodes(saved.manifest());
        }
        restoreKeys(name, snapshot);
        DisplacedVolumes.bringBack(directory(name), dataDirectory);
        var result =
                restorer.replace(
                        saved,
                        saved.directory(),
                        origin(saved),
                        previous -> revisionBump(snapshot.revision(), Math.max(previous, revision)),
                        "kaptan-" + UUID.randomUUID());
        var lines = new ArrayList<>(result.notes());
        lines.addFirst(
                "Loaded %s: %d keys%s."
                        .formatted(
                                name,
                                snapshot.view().keyCount(),
                                describeVolumes(directory(name))));
        if (result.replaced() != null && discard) {
            delete(result.replaced());
        } else if (result.replaced() != null) {
            lines.add(describeReplaced(result.replaced()));
        }
        return String.join("\n", lines);
    }

    private static long revisionBump(long saved, long previous) {
        return REVISION_MARGIN
                + (previous == 0
                        ? RestoredClusterState.DEFAULT_REVISION_BUMP
                        : Math.max(0, previous - saved));
    }

    /**
     * Says how to return to the state that a load or a restore has replaced, and how to free its
     * space.
     */
    public String describeReplaced(String name) {
        var cluster = new ClusterHandle(Installation.current(), dataDirectory);
        var kept =
                Files.exists(directory(name).resolve(STATE))
                        ? "The previous state is kept as the snapshot %s.\n  To undo this:   %s"
                                .formatted(name, cluster.command("snapshot load " + name))
                        : "The previous store was unreadable. What is left of it and the volumes are kept in %s."
                                .formatted(directory(name));
        return kept + "\n  To free space:  " + cluster.command("snapshot delete --replaced");
    }

    /**
     * Adds the encryption keys that the snapshot needs to the current configuration, if they are
     * missing.
     */
    private void restoreKeys(String name, MvccStore snapshot) throws IOException {
        var saved = directory(name).resolve(KEYS);
        if (Files.exists(saved)) {
            keys().addKeysOf(
                            FileLimit.SETTINGS.readString(saved),
                            BackupEncryptionKeys.of(snapshot.view()));
        }
    }

    public List<String> names() throws IOException {
        if (!Files.isDirectory(root())) {
            return List.of();
        }
        try (var children = Files.list(root())) {
            return children.filter(child -> Files.exists(child.resolve(STATE)))
                    .map(child -> child.getFileName().toString())
                    .map(name -> name.replaceFirst("^\\.(.*)\\.old$", "$1"))
                    .filter(name -> !name.startsWith("."))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    /** Formats the snapshots as a table. */
    public String list() throws IOException {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("NAME", "SAVED", "SIZE", "VOLUMES"));
        for (var name : names()) {
            var state = directory(name).resolve(STATE);
            var saved =
                    Files.getLastModifiedTime(state).toInstant().truncatedTo(ChronoUnit.SECONDS);
            rows.add(
                    List.of(
                            name,
                            saved.toString(),
                            Files.size(state) / 1024 + " KiB",
                            Integer.toString(countVolumes(directory(name)))));
        }
        return rows.size() == 1 ? "There are no snapshots." : String.join("\n", TextTable.of(rows));
    }

    public String delete(String name) throws IOException {
        if (!Files.exists(directory(name))) {
            throw new UserException("there is no snapshot " + name);
        }
        // Rename it first, so that a crash cannot leave a snapshot with a part of its volumes.
        remove(unfinished(name));
        if (!directory(name).equals(replaced(name))) {
            remove(replaced(name));
        }
        DurableFiles.rename(directory(name), unfinished(name));
        remove(unfinished(name));
        return "Deleted " + name + ".";
    }

    /** Deletes all states that loads and restores have replaced. */
    public String deleteReplaced() throws IOException {
        var lines = new ArrayList<String>();
        for (var name : DataDirectoryLayout.children(root())) {
            if (ReplacedState.isName(name)) {
                lines.add(delete(name));
            }
        }
        return lines.isEmpty() ? "There are no replaced states." : String.join("\n", lines);
    }
}
